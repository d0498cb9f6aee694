package io.raftctl.cli;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the passwords in a command line, where etcdctl's users type {@code NAME:PASSWORD}. */
public final class TypedPasswords {
    private TypedPasswords() {}

    /** Returns the first part of {@code NAME[:PASSWORD]}. */
    public static String name(String word) {
        return word.split(":", 2)[0];
    }

    /** Returns the second part of {@code NAME[:PASSWORD]}, or null. */
    public static @Nullable String password(String word) {
        int colon = word.indexOf(':');
        return colon < 0 ? null : word.substring(colon + 1);
    }

    /** Returns the words without the passwords, for a command that raftctl prints. */
    public static List<String> omit(List<String> words) {
        List<String> shown = new ArrayList<>();
        String before = "";
        for (String word : words) {
            boolean afterVerb = shown.contains("user")
                    && (shown.contains("add") || shown.contains("passwd"))
                    && !before.matches("-e|--endpoints")
                    && !word.startsWith("-");
            boolean login = before.equals("--user") || word.startsWith("--user=");
            shown.add(afterVerb || login ? name(word) : word);
            before = word;
        }
        return shown;
    }

    /** Returns whether a line may have a password, even if the line is not valid. */
    public static boolean mayOccurIn(String line) {
        return line.matches(
                "(?s).*(-user\\b.*:|\\buser\\b.*\\b(add|passwd)\\b.*:|-password[= ]).*");
    }
}
