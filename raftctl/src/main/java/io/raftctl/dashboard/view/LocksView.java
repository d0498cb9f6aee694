package io.raftctl.dashboard.view;

import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.lock.LockOwner;
import io.raftctl.lock.LockQueue;
import io.raftctl.lock.LockSurvey;
import io.raftctl.output.Text;
import io.raftd.text.ShellWord;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The dashboard's Locks view. It lists each lock with its holder. Below that list, it shows the
 * clients that are waiting for the selected lock.
 */
final class LocksView implements View<LocksView.Row> {
    /** The number of rows above the list of waiters: a blank line, a title and a table header. */
    private static final int QUEUE_HEADER_ROWS = 3;

    record Row(LockQueue lock) implements ViewItem {
        @Override
        public String key() {
            return lock.name();
        }

        @Override
        public String text() {
            StringBuilder text =
                    new StringBuilder(lock.name() + " " + lock.holder().owner().name());
            lock.waiters()
                    .forEach(waiter -> text.append(' ').append(waiter.owner().name()));
            return text.toString();
        }

        @Override
        public Details details() {
            LockOwner owner = lock.holder().owner();
            Details.Builder all = new Details.Builder("Lock " + lock.name())
                    .put("holder", owner.name())
                    .put("user", owner.user())
                    .put("since", owner.sinceMs() == null ? null : Text.time(owner.sinceMs()))
                    .put("token", lock.holder().token())
                    .put("lease", lock.holder().lease())
                    .put("to free it", "raftctl locks break " + ShellWord.of(lock.name()));
            for (int i = 0; i < lock.waiters().size(); i++) {
                all.put("waiter " + (i + 1), lock.waiters().get(i).owner().name());
            }
            return all.build();
        }
    }

    @Override
    public List<Row> items(DashboardState state) {
        return state.locks().locks().stream().map(Row::new).toList();
    }

    @Override
    public String heading(DashboardState state, String count) {
        LockSurvey survey = state.locks();
        if (survey.error() != null) {
            return (survey.locks().isEmpty() ? "Locks unknown: " : count + " last known: ")
                    + survey.error();
        }
        return survey.more() ? "First " + count + "; raftctl locks lists all" : count;
    }

    @Override
    public void draw(Canvas canvas, ViewInput<Row> input) {
        if (input.items().isEmpty()) {
            if (input.state().locks().equals(LockSurvey.NONE)) {
                canvas.put(2, 1, "Take one with: raftctl lock NAME -- CMD", CellStyle.FAINT);
            }
            return;
        }
        long now = input.state().nowMs();
        List<GridColumn<Row>> columns = new ArrayList<>(
                columns("HOLDER", "HELD FOR", now, (Row row) -> row.lock().holder()));
        columns.add(0, GridColumn.left("NAME", 0, Row::key));
        columns.add(GridColumn.right(
                "WAITING", 0, row -> String.valueOf(row.lock().waiters().size())));
        int used = new Grid<>(columns)
                .draw(
                        canvas.part(0, 0, canvas.columns(), Math.max(2, canvas.rows() * 3 / 5)),
                        input.items(),
                        input.selected());
        drawWaiters(canvas.below(used), input.items().get(input.selected()).lock(), now);
    }

    private static void drawWaiters(Canvas canvas, LockQueue lock, long now) {
        int room = canvas.rows() - QUEUE_HEADER_ROWS;
        if (lock.waiters().isEmpty()) {
            canvas.put(0, 1, "Nobody waits for " + lock.name(), CellStyle.FAINT);
        } else if (room > 0) {
            canvas.put(
                    0,
                    1,
                    "Waiting for " + lock.name() + ", in order"
                            + (lock.waiters().size() > room ? "; Enter shows all" : ""),
                    CellStyle.STRONG);
            new Grid<LockQueue.Place>(columns("WAITER", "WAITED", now, place -> place))
                    .draw(canvas.below(2), lock.waiters(), -1);
        }
    }

    private static <T> List<GridColumn<T>> columns(
            String role, String age, long now, Function<T, LockQueue.Place> place) {
        Function<T, LockOwner> owner = place.andThen(LockQueue.Place::owner);
        return List.of(
                GridColumn.left(
                        role, 1, row -> ShortText.orNone(owner.apply(row).command())),
                GridColumn.left(
                        "HOST", 0, row -> ShortText.orNone(owner.apply(row).host())),
                GridColumn.right(
                        "PID", 2, row -> ShortText.orNone(owner.apply(row).pid())),
                GridColumn.right(age, 0, row -> {
                    Long since = owner.apply(row).sinceMs();
                    return ShortText.orNone(since == null ? null : ShortText.age(now - since));
                }),
                GridColumn.right(
                        "TOKEN", 3, row -> String.valueOf(place.apply(row).token())));
    }
}
