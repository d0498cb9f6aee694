package io.raftctl.dashboard.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.protobuf.ByteString;
import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.graphics.AbstractTextGraphics;
import com.googlecode.lanterna.graphics.TextGraphics;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.Lease;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftctl.dashboard.model.DashboardOptions;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.keys.lock.LockSurvey;
import io.raftctl.log.EntryValues;
import io.raftctl.log.RecentEntries;
import io.raftd.client.Contact;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Feeds malformed and extreme data to the dashboard, and draws every view at many sizes. Drawing
 * must never throw an exception, and must never put a control character on the screen.
 */
@Tag("gate")
class GarbageTest {
    private static final String NASTY = "\u001b[2J\u0007日本語\u0301\u202e\t\n\ud800\u0000😀\\";
    private static final int[] WIDTHS = {1, 2, 7, 59, 60, 79, 80, 120, 200};
    private static final int[] HEIGHTS = {1, 2, 5, 23, 24, 40, 50};

    @TestFactory
    Stream<DynamicTest> drawsMalformedDataAtAnySize() {
        Map<String, UiEvent> polls = new LinkedHashMap<>();
        polls.put("no nodes", poll(view(List.of(), null)));
        polls.put("one", new PollFixture(1).poll());
        polls.put("seven", new PollFixture(7).elect().logs().poll());
        polls.put("all silent", new PollFixture(5).silenceAll().poll());
        polls.put("nameless", poll(view(List.of(nameless("a:1"), nameless("a:1")), null)));
        polls.put("nasty", poll(view(List.of(nasty(NASTY), nasty("x".repeat(200))), NASTY)));
        polls.put("wide", poll(view(List.of(nasty("日".repeat(100))), "日")));
        polls.put("many", poll(view(many(), "n7")));
        return polls.entrySet().stream()
                .map(poll -> dynamicTest(poll.getKey(), () -> check(poll.getValue())));
    }

    private static void check(UiEvent poll) {
        for (boolean ascii : new boolean[] {false, true}) {
            Dashboard dashboard = new Dashboard(
                    new DashboardOptions(false, ascii, true, null, 500, null),
                    new FakeActionRunner(),
                    null,
                    null);
            dashboard.on(new UiEvent.Resized(200, 50));
            dashboard.on(poll);
            dashboard.on(new UiEvent.Ticked(Long.MAX_VALUE));
            for (char view = '0'; view <= '7'; view++) {
                press(dashboard, view);
                sizes(dashboard);
                popups(dashboard);
            }
        }
    }

    /**
     * Opens and draws each popup on top of the current view: the help, the details and the action
     * dialogs.
     */
    private static void popups(Dashboard dashboard) {
        for (char key : "?\nTSAR".toCharArray()) {
            dashboard.on(new UiEvent.Resized(200, 50));
            if (key == '\n') {
                dashboard.on(new UiEvent.Pressed(new KeyStroke(KeyType.Enter)));
            } else {
                press(dashboard, key);
            }
            for (int[] size : new int[][] {{60, 15}, {80, 24}, {90, 25}, {200, 50}}) {
                draw(dashboard, size[0], size[1]);
            }
            dashboard.on(new UiEvent.Pressed(new KeyStroke(KeyType.Escape)));
        }
        assertThat(dashboard.hasQuit()).isFalse();
    }

    private static void press(Dashboard dashboard, char key) {
        dashboard.on(new UiEvent.Resized(200, 50));
        dashboard.on(new UiEvent.Pressed(new KeyStroke(key, false, false)));
    }

    private static void sizes(Dashboard dashboard) {
        for (int width : WIDTHS) {
            for (int height : HEIGHTS) {
                draw(dashboard, width, height);
            }
        }
    }

    private static void draw(Dashboard dashboard, int width, int height) {
        dashboard.draw(new AbstractTextGraphics() {
            @Override
            public TerminalSize getSize() {
                return new TerminalSize(width, height);
            }

            @Override
            public TextGraphics setCharacter(int column, int row, TextCharacter character) {
                for (char c : character.getCharacterString().toCharArray()) {
                    if (Character.isISOControl(c)) {
                        throw new AssertionError("control character " + (int) c + " in row " + row);
                    }
                }
                return this;
            }

            @Override
            public TextCharacter getCharacter(int column, int row) {
                throw new UnsupportedOperationException();
            }
        });
    }

    private static UiEvent poll(ClusterView view) {
        Map<String, @Nullable Object> fields = new HashMap<>();
        fields.put(NASTY, NASTY);
        fields.put("voter", null);
        fields.put("votes", List.of(NASTY));
        fields.put("silentMs", Long.MIN_VALUE);
        List<NodeEvent> events = new ArrayList<>();
        for (String type : List.of("vote", "leader_elected", "leader_changed", "started", NASTY)) {
            events.add(new NodeEvent(Long.MAX_VALUE, NASTY, 1, type, Long.MAX_VALUE, fields));
            events.add(new NodeEvent(Long.MIN_VALUE, "", -1, type, -1, Map.of()));
        }
        RecentEntries.Line line = new RecentEntries.Line(
                Long.MAX_VALUE,
                Long.MIN_VALUE,
                NASTY,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                NASTY,
                -1,
                NASTY,
                new EntryValues(
                        List.of(new EntryValues.Value(
                                NASTY, true, ByteString.copyFromUtf8(NASTY), Integer.MAX_VALUE)),
                        false));
        Map<String, RecentEntries> logs = new HashMap<>();
        for (NodeView node : view.nodes()) {
            logs.put(node.name(), new RecentEntries(Long.MAX_VALUE, List.of(line), List.of()));
        }
        logs.put("gone", new RecentEntries(-1, List.of(), List.of()));
        return new UiEvent.Polled(new Poll(
                0,
                List.of(),
                view,
                events,
                Map.of(NASTY, List.of(NASTY)),
                logs,
                NASTY,
                Long.MAX_VALUE,
                null,
                LockSurvey.NONE,
                Map.of(),
                Map.of(),
                Map.of()));
    }

    private static ClusterView view(List<NodeView> nodes, @Nullable String leader) {
        return new ClusterView(
                null,
                new ClusterView.Probes(
                        NASTY.repeat(30), false, null, ClusterView.Probes.NONE.past()),
                leader,
                leader == null ? null : Long.MAX_VALUE,
                null,
                true,
                new Lease(Long.MAX_VALUE, Long.MIN_VALUE),
                leader == null ? null : Long.MAX_VALUE,
                List.of(),
                leader == null ? null : new Quorum(0, 0),
                nodes,
                List.of(),
                ClusterView.LAG_BY_TIME,
                false,
                new ClusterView.Memo());
    }

    private static NodeView nameless(String address) {
        return NodeView.of(null, address, null, NodeView.Membership.NONE, null);
    }

    private static NodeView nasty(String name) {
        Status status = Status.newBuilder()
                .setNode(name)
                .setState(name)
                .setRole(name)
                .setTerm(-1)
                .setVotedFor(name)
                .setLeader(name)
                .setCommitIndex(Long.MAX_VALUE)
                .setAppliedIndex(Long.MIN_VALUE)
                .setDiskFreeBytes(-1)
                .setForceP99Us(Long.MAX_VALUE)
                .setOpsPerSecond(Double.NaN)
                .setUptimeMs(-1)
                .addProblems(name)
                .addAlarms(name)
                .build();
        return new NodeView(
                name,
                name,
                name,
                NodeView.Membership.VOTER,
                status,
                name,
                new NodeView.Progress(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, false, false),
                new NodeView.Transfer(name, Long.MAX_VALUE, 0, Long.MAX_VALUE),
                new ClockOffset(Long.MIN_VALUE, 1),
                Contact.DIRECT,
                null,
                false,
                Advice.of(name));
    }

    private static List<NodeView> many() {
        List<NodeView> nodes = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            nodes.add(nasty("node-" + i));
            nodes.add(nameless("10.0.0." + i + ":7001"));
        }
        return nodes;
    }
}
