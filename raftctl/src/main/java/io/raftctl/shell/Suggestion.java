package io.raftctl.shell;

/**
 * One tab completion in the shell.
 *
 * @param text the completed word, without quotes
 * @param description a short explanation; may be empty
 * @param whole true if the word is finished. False if the user may extend the word, as with the
 *     path of a directory.
 */
record Suggestion(String text, String description, boolean whole) {}
