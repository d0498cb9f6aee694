package io.raftd.assembly;

import io.raftd.disk.SlowDiskDetector;
import io.raftd.names.EventType;
import io.raftd.node.Node;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.StorageFailure;
import io.raftd.server.events.ClockRecorder;
import io.raftd.server.events.ContactRecorder;
import io.raftd.server.events.DiskWarnings;
import io.raftd.server.events.EventJournal;
import io.raftd.server.events.QuorumRecorder;
import io.raftd.text.Advice;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes to the event journal and the diagnostic log what happens outside the Raft core. */
public final class NodeRecorder {
    private static final Logger log = LoggerFactory.getLogger(NodeRecorder.class);

    private final EventJournal journal;
    private final DiskWarnings disk = new DiskWarnings(this::record);
    private final ClockRecorder clock = new ClockRecorder(this::record);
    private final QuorumRecorder quorum;
    private final ContactRecorder contact;
    private final OperatorWarnings warnings;
    private final String version;

    /** The repairs that were made when the data directory was opened. */
    private final List<String> notes;

    /** The damage to a snapshot that this start has mended without an alarm, or "". */
    private final String mended;

    NodeRecorder(StoredData stored, NodeSetup setup, NodeResources resources, NodeHost host) {
        journal = new EventJournal(
                stored.opened().recovered().self(),
                resources.journal(),
                resources.workers().events(),
                host::execute,
                host::wallTimeMs);
        Duration timeout = Duration.ofNanos(setup.options().settings().electionTimeout());
        journal.recall();
        resources.network().carry(journal.shared());
        quorum = new QuorumRecorder(this::record, timeout.toMillis());
        contact = new ContactRecorder(journal.trouble(), timeout.toMillis());
        warnings = new OperatorWarnings(new SlowDiskDetector(resources.fsyncs(), timeout), disk);
        version = setup.version();
        notes = stored.opened().notes();
        mended = setup.options().autopilot() ? stored.snapshotDamage() : "";
        notes.forEach(log::warn);
        setup.memoryWarnings().forEach(w -> log.warn(Advice.join(w.getProblem(), w.getNext())));
    }

    public EventJournal journal() {
        return journal;
    }

    /** Records an event in the current term. Any thread may call this. */
    public void record(EventType type, Map<String, ?> fields) {
        journal.record(type, fields);
    }

    /** Records the failure that ends the node. Any thread may call this. */
    public void failed(StorageFailure failure) {
        disk.recordFault(failure.kind().name().toLowerCase(Locale.ROOT), failure.getMessage());
    }

    void started(NodeStatus status, long nowNs, long wallTimeMs) {
        clock.observe(nowNs, wallTimeMs);
        journal.started(status, version, notes);
        if (!mended.isEmpty()) {
            disk.recordMended(mended);
        }
    }

    void check(Node node, NodeStatus status, long nowNs, long wallTimeMs) {
        warnings.observe(node, nowNs);
        clock.observe(nowNs, wallTimeMs);
        quorum.observe(node, nowNs);
        contact.observe(status.term(), status.membership().peers(), nowNs, wallTimeMs);
    }

    void afterTurn(Node node) {
        journal.enter(node.term());
        if (node.isRemoved()) {
            record(EventType.REMOVED, Map.of());
        }
    }
}
