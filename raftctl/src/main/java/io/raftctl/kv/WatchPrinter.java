package io.raftctl.kv;

import io.raftctl.output.Json;
import io.raftctl.output.Output;

import org.jspecify.annotations.Nullable;

/** Prints a line for each notice of a watch. The place is saved after the lines are written. */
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
