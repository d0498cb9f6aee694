package io.raftctl.dashboard.model;

import com.googlecode.lanterna.input.KeyStroke;

/** Something that a dashboard has to take in. */
public sealed interface UiEvent {
    /** The operator pressed a key. */
    record Pressed(KeyStroke key) implements UiEvent {}

    /** The cluster was looked at. */
    record Looked(Poll glimpse) implements UiEvent {}

    /** Time has passed, so that what is shown has become older. */
    record Ticked(long timeMs) implements UiEvent {}

    /** A deed was planned or done. */
    record Answered(ActionRunner.Answer answer) implements UiEvent {}

    /** The terminal has another size, in columns and rows. */
    record Resized(int columns, int rows) implements UiEvent {}

    /** A recording has come to its end. */
    record Ended() implements UiEvent {}
}
