package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.keys.lock.LockOwner;
import io.raftctl.keys.lock.LockQueue;
import io.raftctl.keys.lock.LockSurvey;
import io.raftd.text.ShellWord;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The dashboard's Locks view. It lists each lock with its holder. Below that list, it shows the
 * clients that are waiting for the selected lock.
 */
final class LocksView implements View<LocksView.Row> {
    private static final int TALL = 30;

    /** How many fields of the details describe the holder. The waiters follow them. */
    private static final int HOLDER_FIELDS = 6;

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
    public List<Order<Row>> orders() {
        return List.of(
                new Order<>("name", Comparator.comparing(Row::key)),
                Order.descending("waiters", row -> row.lock().waiters().size()),
                new Order<>(
                        "age",
                        Comparator.comparingLong(row -> row.lock().holder().token())));
    }

    @Override
    public void arrange(Layout layout, ViewInput<Row> input) {
        LockSurvey survey = input.state().locks();
        int rows = layout.rows() < TALL ? 5 : Math.clamp(1 + input.items().size(), 5, 12);
        TextBlock remark = remark(layout.inside(), survey);
        Row selected = input.selection();
        long nowMs = input.state().nowMs();
        List<GridColumn<Row>> columns = new ArrayList<>(
                columns("HOLDER", "HELD FOR", nowMs, (Row row) -> row.lock().holder()));
        columns.add(0, GridColumn.left("NAME", 0, Row::key));
        columns.add(GridColumn.right(
                "WAITING", 0, row -> String.valueOf(row.lock().waiters().size())));
        Panel locks = Panel.of("Locks", canvas -> {
            remark.draw(canvas);
            if (selected != null) {
                new Grid<>(columns)
                        .draw(canvas.below(remark.rows()), input.items(), input.selected());
            }
        });
        layout.add(0, locks.noted(survey.error() == null ? input.count() : ""))
                .rows(
                        remark.rows() + (selected == null ? 0 : 3),
                        remark.rows() + (selected == null ? 0 : rows));
        if (selected != null) {
            Panel queue = queue(selected.lock(), nowMs);
            boolean wide = layout.inside().columns() >= Canvas.WIDE;
            layout.add(1, wide ? List.of(holder(selected), queue) : List.of(queue))
                    .rows(3, wide ? HOLDER_FIELDS : rows);
        }
        input.charts().add(layout, 2, List.of(Series.LOCKS, Series.WAITERS));
        input.charts().add(layout, 3, List.of(Series.WRITES, Series.WRITE_LATENCY));
    }

    /** Says why the list is empty, old or incomplete. */
    private static TextBlock remark(Canvas canvas, LockSurvey survey) {
        TextBlock block = new TextBlock();
        if (survey.error() != null) {
            String what = survey.locks().isEmpty() ? "Cannot list the locks: " : "List is stale: ";
            return block.wrap(
                    canvas,
                    canvas.glyph(Glyph.WARNING) + " ",
                    what + survey.error(),
                    CellStyle.WARNING);
        }
        if (survey.more()) {
            return block.add(Spans.faint("List truncated; run raftctl locks to see all"));
        }
        return survey.locks().isEmpty()
                ? block.add(Spans.plain("No lock is held."))
                        .add(Spans.faint("Take one with: raftctl lock NAME -- CMD"))
                : block;
    }

    private static Panel holder(Row row) {
        Details details = row.details();
        return Panel.of(details.title(), canvas -> {
            for (int i = 0; i < HOLDER_FIELDS; i++) {
                Details.Field field = details.fields().get(i);
                canvas.put(
                        0,
                        i,
                        Spans.faint(TextBlock.pad(canvas, field.name(), 12))
                                .add(field.value(), CellStyle.PLAIN));
            }
        });
    }

    private static Panel queue(LockQueue lock, long nowMs) {
        List<LockQueue.Place> waiters = lock.waiters();
        return Panel.of("Waiting for " + lock.name(), canvas -> {
                    if (waiters.isEmpty()) {
                        canvas.put(0, 0, Spans.faint("Nobody"));
                    } else {
                        new Grid<LockQueue.Place>(
                                        columns("WAITER", "WAITED", nowMs, place -> place))
                                .draw(canvas, waiters, -1);
                    }
                })
                .noted(waiters.isEmpty() ? "" : waiters.size() + ", in order");
    }

    private static <T> List<GridColumn<T>> columns(
            String role, String age, long now, Function<T, LockQueue.Place> place) {
        Function<T, LockOwner> owner = place.andThen(LockQueue.Place::owner);
        return List.of(
                GridColumn.<T>left(
                                role,
                                1,
                                row -> ShortText.orNone(owner.apply(row).command()))
                        .atLeast(14),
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
