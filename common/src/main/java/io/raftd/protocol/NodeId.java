package io.raftd.protocol;

import io.raftd.text.InvalidInputException;

/** Validates node ids. */
public final class NodeId {
    /** The valid ids as a regular expression. */
    public static final String PATTERN = "[A-Za-z0-9][A-Za-z0-9._-]{0,62}";

    private static final int MAX_LENGTH = 63;

    private NodeId() {}

    /** Returns whether the text matches {@link #PATTERN}. */
    public static boolean isValid(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH || !isAlphanumeric(text.charAt(0))) {
            return false;
        }
        for (int i = 1; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isAlphanumeric(c) && c != '.' && c != '_' && c != '-') {
                return false;
            }
        }
        return true;
    }

    /**
     * Validates the text and returns it unchanged.
     *
     * @throws InvalidInputException if the text is not a valid node id
     */
    public static String parse(String text) {
        if (!isValid(text)) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid node id",
                    "use up to 63 characters from A-Z a-z 0-9 . _ - and start with a"
                            + " letter or digit");
        }
        return text;
    }

    private static boolean isAlphanumeric(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
