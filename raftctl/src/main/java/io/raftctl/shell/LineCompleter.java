package io.raftctl.shell;

import java.util.ArrayList;
import java.util.List;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/** Passes the tab completions of a {@link ShellSession} to JLine's line editor. */
record LineCompleter(ShellSession session) implements Completer {
    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        if (line instanceof LineParser.PartialLine before) {
            suggestions(before)
                    .forEach(each -> candidates.add(
                            candidate(each.text(), each.description(), each.whole())));
        }
    }

    /** Returns the completions of a line's last word. */
    List<Suggestion> suggestions(LineParser.PartialLine before) {
        if (before.split().comment()) {
            return List.of();
        }
        List<String> done = before.finishedWords();
        List<Suggestion> all = new ArrayList<>(session.complete(done, before.word()));
        if (done.isEmpty()) {
            ShellLine.EXITS.forEach(exit -> all.add(new Suggestion(exit, "Exit the shell", true)));
        }
        return all;
    }

    private static Candidate candidate(String text, String description, boolean whole) {
        String shown = description.isEmpty() ? null : description;
        return new Candidate(text, text, null, shown, null, null, whole);
    }
}
