package io.raftctl.dashboard.ui;

import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.ActionRunner;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.LogRun;
import io.raftctl.dashboard.model.LogStretch;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.log.RecentEntries.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a long log to a dashboard, and answers only when the test says so. The log has an entry a
 * second up to noon, and its newest entries are those of {@link PollFixture#log}.
 */
final class FakeLogReader implements LogReader {
    static final long LAST = 100_000;
    static final long DELETION = 4000;
    static final long THIRD_TERM = 110;
    private static final long STEP = LAST / 10;
    private static final Map<Long, String> SPECIAL =
            Map.of(3000L, "put precious", DELETION, "del precious");

    final PollFixture cluster = new PollFixture(3).elect();
    long oldest = 1;
    int requests;

    @Nullable
    String error;

    @Nullable
    Request pending;

    TestScreen open(ActionRunner actions, int columns, int rows) {
        return open(TestScreen.plain(), actions, columns, rows);
    }

    /** Returns a dashboard that shows the Log view. */
    TestScreen open(DashboardOptions options, ActionRunner actions, int columns, int rows) {
        return new TestScreen(new Dashboard(options, actions, null, this), columns, rows)
                .on(poll(LAST))
                .type("4");
    }

    /** Returns a poll in which all logs end with this committed entry. */
    UiEvent poll(long last) {
        for (String node : List.of("n1", "n2", "n3")) {
            cluster.change(
                            node,
                            s -> s.setCommitIndex(last).setAppliedIndex(last).setLastIndex(last))
                    .log(node, last - 199, last, last);
        }
        cluster.status("n1").getPeersBuilderList().forEach(peer -> peer.setMatchIndex(last));
        return cluster.pass(1000).poll();
    }

    @Override
    public void ask(Request request, ClusterView view) {
        requests++;
        pending = request;
    }

    @Override
    public void cancel() {
        pending = null;
    }

    TestScreen answerAll(TestScreen screen) {
        answer(screen, 100);
        if (pending != null) {
            throw new AssertionError("the dashboard never stops asking: " + pending);
        }
        return screen;
    }

    /** Answers at most so many requests. */
    TestScreen answer(TestScreen screen, int count) {
        for (int i = 0; i < count && pending != null; i++) {
            Request request = pending;
            pending = null;
            screen.on(new UiEvent.LogRead(request, answer(request)));
        }
        return screen;
    }

    private Answer answer(Request request) {
        if (error != null) {
            return new Failed(error);
        }
        return switch (request) {
            case Scan scan -> new Scanned(scan(scan), oldest);
            case Locate locate ->
                new Located(LongStream.range(oldest, LAST)
                        .filter(index -> locate.place().compare(line(index)) >= 0)
                        .findFirst()
                        .orElse(LAST));
        };
    }

    private LogStretch scan(Scan scan) {
        long from = Math.max(oldest, scan.backwards() ? scan.to() - STEP + 1 : scan.from());
        long to = Math.min(scan.to(), from + STEP - 1);
        if (from > to) {
            return LogStretch.after(scan.backwards() ? to : from - 1);
        }
        List<LogRun> runs = new ArrayList<>();
        LongStream.rangeClosed(from, to)
                .mapToObj(FakeLogReader::line)
                .filter(line -> line.summary().contains(scan.search()))
                .forEach(line -> new LogRun(line).appendTo(runs));
        LogStretch read = new LogStretch(from, to, runs, false);
        return scan.backwards() ? read.newest(MAX_RUNS) : read.oldest(MAX_RUNS);
    }

    private static Line line(long index) {
        boolean renews = index > 20_000 && index <= 60_000;
        return new Line(
                index,
                index < THIRD_TERM ? 2 : 3,
                "command",
                64,
                PollFixture.NOON - 1000 * (LAST - index),
                SPECIAL.getOrDefault(index, renews ? "renew 1 lease" : "put key-" + index),
                (int) index * 7919,
                SPECIAL.containsKey(index) ? "alice" : null,
                null);
    }
}
