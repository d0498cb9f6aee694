package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.model.CommandShell;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.UiEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link CommandShell} that records what it is asked, and runs nothing. */
final class FakeCommandShell implements CommandShell {
    final List<String> calls = new ArrayList<>();

    /** Opens a dashboard of a healthy cluster with this shell. */
    TestScreen open(DashboardOptions options, int columns, int rows) {
        return new TestScreen(
                        new Dashboard(options, new FakeActionRunner(), null, null, this),
                        columns,
                        rows)
                .on(new PollFixture(3).poll());
    }

    static UiEvent ran(String command, Phase phase, String... output) {
        return new UiEvent.CommandRan(
                new Progress(command, phase, List.of(output), false, List.of(), 0));
    }

    @Override
    public List<String> history() {
        return List.of("status", "member list");
    }

    @Override
    public void complete(String text) {
        calls.add("complete " + text);
    }

    @Override
    public void run(String line, int columns) {
        calls.add("run " + line);
    }

    @Override
    public void answer(@Nullable String line) {
        calls.add("answer " + line);
    }

    @Override
    public void stop() {
        calls.add("stop");
    }
}
