package io.raftctl.keys.kv;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Output;

import org.jspecify.annotations.Nullable;

/**
 * Prints the output of {@code raftctl kv watch}, one line for each change or marker. With
 * {@code --resume}, it saves the watch's position after the lines are written, so that a restarted
 * watch can continue from there.
 */
record WatchPrinter(Output output, @Nullable ResumeFile file) implements WatchHandler {
    @Override
    public void accept(ChangeNotice notice, WatchPlace after) {
        output.write((output.format().isJson() ? Json.object(notice::json) : notice.line()) + "\n");
    }

    @Override
    public void flush(WatchPlace place) {
        output.flush();
        if (file != null) {
            file.save(place);
        }
    }
}
