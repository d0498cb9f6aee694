package io.raftctl.dashboard.model;

import com.googlecode.lanterna.input.KeyStroke;

import java.util.Map;

/** An input to the dashboard's event loop, such as a key press or a poll result. */
public sealed interface UiEvent {
    /** The operator pressed a key. */
    record Pressed(KeyStroke key) implements UiEvent {}

    /** A poll of the cluster has completed. */
    record Polled(Poll poll) implements UiEvent {}

    /** The clock has advanced, so the elapsed times on the screen need updating. */
    record Ticked(long timeMs) implements UiEvent {}

    /** An action or its dry run has finished. */
    record Answered(ActionRunner.Answer answer) implements UiEvent {}

    /** The branches that the operator has asked for have come. */
    record KeysListed(KeyReader.Listed answer) implements UiEvent {}

    /** The key that the operator has asked for has come. */
    record KeyRead(KeyReader.Read answer) implements UiEvent {}

    /** A request for older log entries has been answered. */
    record LogRead(LogReader.Request request, LogReader.Answer answer) implements UiEvent {}

    /** A typed command has printed more, asks for input, or has ended. */
    record CommandRan(CommandShell.Progress progress) implements UiEvent {}

    /** The text {@code typed} continues as {@code text}, and then with one of the choices. */
    record Completed(String typed, String text, Map<String, String> choices) implements UiEvent {}

    /** The terminal was resized. */
    record Resized(int columns, int rows) implements UiEvent {}

    /** The replay has reached the end of the recording. */
    record Ended() implements UiEvent {}
}
