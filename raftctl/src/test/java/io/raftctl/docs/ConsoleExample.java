package io.raftctl.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One shell command on a documentation page, with its documented output. The notation is described
 * in raftd/docs/testing.md.
 */
record ConsoleExample(String command, String output) {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^( *)(```console|<!-- setup)\n(.*?)^ *(?:```|-->)$");

    /**
     * Matches a prompt and its command. The command may span several lines, either with a
     * here-document or with backslashes at the line ends.
     */
    private static final Pattern COMMAND =
            Pattern.compile("\\$ (.*<<'EOF'.*\n(?s:.*?)\nEOF|(?:.*\\\\\n)*.*)\n");

    private static final Pattern EXIT = Pattern.compile("# exit (\\d+)$");

    /** Returns the commands of a page in order. A hidden setup command may print anything. */
    static List<ConsoleExample> parse(List<String> page) {
        List<ConsoleExample> examples = new ArrayList<>();
        Matcher block = BLOCK.matcher(String.join("\n", page));
        while (block.find()) {
            boolean hidden = block.group(2).startsWith("<");
            String body = block.group(3).indent(-block.group(1).length());
            for (String text : body.split("(?m)^(?=\\$ )", -1)) {
                Matcher command = COMMAND.matcher(text);
                if (!command.lookingAt()) {
                    throw new IllegalArgumentException("the prompt is missing: " + text);
                }
                String output = hidden ? "..." : text.substring(command.end());
                examples.add(new ConsoleExample(command.group(1), output));
            }
        }
        return examples;
    }

    /** Returns the documented exit code. */
    int exit() {
        Matcher comment = EXIT.matcher(command);
        return comment.find() ? Integer.parseInt(comment.group(1)) : 0;
    }
}
