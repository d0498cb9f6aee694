package io.raftctl.member;

/**
 * The wording of a membership change in prompts and output.
 *
 * @param toDo the form used before the change, such as "remove n3"
 * @param done the form used afterwards, such as "removed n3"
 */
record ChangeDescription(String toDo, String done) {}
