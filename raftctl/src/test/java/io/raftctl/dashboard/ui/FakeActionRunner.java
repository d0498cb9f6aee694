package io.raftctl.dashboard.ui;

import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ActionRunner} for dashboard tests. It records the requested actions and runs nothing.
 */
public final class FakeActionRunner implements ActionRunner {
    final List<Action> planned = new ArrayList<>();
    public final List<Action> performed = new ArrayList<>();

    @Nullable
    String production;

    @Override
    public @Nullable String production() {
        return production;
    }

    @Override
    public void plan(Action action) {
        planned.add(action);
    }

    @Override
    public void perform(Action action) {
        performed.add(action);
    }
}
