package io.raftctl.shell;

import java.util.ArrayList;
import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/**
 * The parser for JLine's line editor. It splits and quotes words by the rules of
 * {@link WordSplitter}.
 */
final class LineParser implements Parser {
    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        if (context == ParseContext.COMPLETE) {
            return new PartialLine(line, cursor, WordSplitter.split(line.substring(0, cursor)));
        }
        WordSplitter.Split split = WordSplitter.split(line);
        WordSplitter.SyntaxProblem error = split.error();
        if (error != null && error.isIncomplete()) {
            throw new EOFError(-1, error.at(), error.message(), error.missing());
        }
        return new PartialLine(line, line.length(), split);
    }

    /**
     * A line that is parsed up to the cursor. Its last word is the word being typed, which may be
     * empty.
     */
    record PartialLine(String line, int cursor, WordSplitter.Split split)
            implements CompletingParsedLine {
        @Override
        public List<String> words() {
            List<String> words = new ArrayList<>(split.words());
            if (!split.inWord()) {
                words.add("");
            }
            return words;
        }

        /** Returns the words before the one being typed, without the program's name. */
        List<String> finishedWords() {
            List<String> words = words();
            boolean hasProgramName = words.size() > 1 && words.getFirst().equals("raftctl");
            return words.subList(hasProgramName ? 1 : 0, words.size() - 1);
        }

        @Override
        public int wordIndex() {
            return words().size() - 1;
        }

        @Override
        public String word() {
            return words().get(wordIndex());
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            return WordSplitter.quoted(candidate.toString(), split.open(), complete);
        }

        @Override
        public int rawWordCursor() {
            return split.inWord() ? cursor - split.lastStart() : 0;
        }

        @Override
        public int rawWordLength() {
            return rawWordCursor();
        }
    }
}
