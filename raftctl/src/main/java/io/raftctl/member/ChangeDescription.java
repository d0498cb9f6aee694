package io.raftctl.member;

/** A change in words: {@code remove n3}, and {@code removed n3}. */
record ChangeDescription(String toDo, String done) {}
