package io.raftctl.lab.playground;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.Tone;
import io.raftctl.lab.playground.LocalNode.State;
import io.raftd.protocol.wire.Faults;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints the nodes of a local cluster with their process states and injected faults.
 *
 * @param faults the reported faults by node id, or null if the nodes were not asked
 */
record PlaygroundDocument(Playground playground, @Nullable Map<String, Faults> faults)
        implements Document {
    private static final List<Column<LocalNode>> COLUMNS = List.of(
            Column.of("NODE", LocalNode::id),
            Column.of("ADDRESS", LocalNode::address),
            Column.of("PID", LocalNode::pid),
            Column.<LocalNode>of("STATE", PlaygroundDocument::state)
                    .toned(PlaygroundDocument::tone),
            Column.wide("DATA", LocalNode::dataDir),
            Column.wide("LOG", LocalNode::logFile));

    @Override
    public void text(TextPage page) {

        List<Column<LocalNode>> columns = new ArrayList<>(COLUMNS);
        if (faults != null && !faults.isEmpty()) {
            columns.add(4, Column.of("FAULTS", this::faultsOf));
        }
        page.table(columns, playground.nodes());
    }

    @Override
    public void json(Json json) {
        json.put("dir", playground.dir().toString()).array("nodes", playground.nodes(), this::node);
    }

    private void node(Json entry, LocalNode node) {
        entry.put("id", node.id())
                .put("address", node.address())
                .put("pid", node.pid())
                .put("state", state(node))
                .put("dataDir", node.dataDir().toString())
                .put("logFile", node.logFile().toString());
        faults(entry, node);
    }

    private void faults(Json entry, LocalNode node) {
        Faults known = faults == null ? null : faults.get(node.id());
        if (known == null) {
            entry.nothing("faults");
            return;
        }
        entry.object(
                "faults",
                () -> entry.put("diskDelayMs", known.getForceDelayMs())
                        .array(
                                "links",
                                known.getLinksList(),
                                (json, link) -> json.put("peer", link.getNode())
                                        .put("dropSent", link.getDropSent())
                                        .put("dropReceived", link.getDropReceived())
                                        .put("delayMs", link.getDelayMs())));
    }

    /** Describes the node's faults, or returns null if they are unknown. */
    private @Nullable String faultsOf(LocalNode node) {
        Faults known = faults == null ? null : faults.get(node.id());
        if (known == null) {
            return null;
        }
        StringJoiner text = new StringJoiner("; ").setEmptyValue("none");
        names(known, link -> link.getDropSent() && link.getDropReceived(), "cut off from ", text);
        names(
                known,
                link -> link.getDropSent() && !link.getDropReceived(),
                "cannot send to ",
                text);
        names(
                known,
                link -> !link.getDropSent() && link.getDropReceived(),
                "cannot receive from ",
                text);
        known.getLinksList().stream()
                .mapToInt(Faults.Link::getDelayMs)
                .max()
                .ifPresent(ms -> add(ms, "links +", text));
        add(known.getForceDelayMs(), "disk +", text);
        return text.toString();
    }

    private static void names(
            Faults faults, Predicate<Faults.Link> which, String what, StringJoiner text) {
        String names = faults.getLinksList().stream()
                .filter(which)
                .map(Faults.Link::getNode)
                .collect(Collectors.joining(","));
        if (!names.isEmpty()) {
            text.add(what + names);
        }
    }

    private static void add(int ms, String what, StringJoiner text) {
        if (ms > 0) {
            text.add(what + ms + "ms");
        }
    }

    private static String state(LocalNode node) {
        return node.state().name().toLowerCase(Locale.ROOT);
    }

    private static Tone tone(LocalNode node) {
        return node.state() == State.RUNNING ? Tone.GOOD : Tone.WARNING;
    }
}
