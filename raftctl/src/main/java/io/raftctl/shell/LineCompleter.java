package io.raftctl.shell;

import java.util.List;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Passes the tab completions of a {@link ShellSession} to JLine's line editor. */
record LineCompleter(ShellSession session) implements Completer {
    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        if (!(line instanceof LineParser.PartialLine before) || before.split().comment()) {
            return;
        }
        List<String> words = before.words();
        boolean hasProgramName = words.size() > 1 && words.getFirst().equals("raftctl");
        words = words.subList(hasProgramName ? 1 : 0, words.size());
        List<String> done = words.subList(0, words.size() - 1);
        for (Suggestion suggestion : session.complete(done, before.word())) {
            candidates.add(
                    candidate(suggestion.text(), suggestion.description(), suggestion.whole()));
        }
        if (done.isEmpty()) {
            ShellLine.EXITS.forEach(
                    exit -> candidates.add(candidate(exit, "Exit the shell", true)));
        }
    }

    private static Candidate candidate(String text, String description, boolean whole) {
        String shown = description.isEmpty() ? null : description;
        return new Candidate(text, text, null, shown, null, null, whole);
    }
}
