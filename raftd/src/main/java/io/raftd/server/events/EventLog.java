package io.raftd.server.events;

import io.raftd.names.AutopilotAction;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.TransferCause;
import io.raftd.text.Advice;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Writes the Raft core's main events to the diagnostic log, one line each. Minor events, such as
 * election timeouts, appear only in the event journal, which is the node's stored history of
 * events.
 */
public final class EventLog implements Consumer<Event> {
    private static final Logger log = LoggerFactory.getLogger(EventLog.class);

    @Override
    public void accept(Event event) {
        LoggingEventBuilder line = (event instanceof Event.QuorumLost ? log.atWarn() : log.atInfo())
                .addKeyValue("term", event.term());
        switch (event) {
            case Event.RoleChanged e ->
                line.addKeyValue("from", e.from())
                        .addKeyValue("to", e.to())
                        .addKeyValue("reason", e.reason())
                        .log("role changed");
            case Event.VoteCast e ->
                line.addKeyValue("candidate", e.candidate())
                        .addKeyValue("reason", e.reason())
                        .log(e.preVote() ? "pre-vote cast" : "vote cast");
            case Event.VoteReceived e ->
                line.addKeyValue("voter", e.voter())
                        .addKeyValue("reason", e.reason())
                        .log(e.preVote() ? "pre-vote received" : "vote received");
            case Event.LeaderElected e ->
                line.addKeyValue("votes", e.result().votes())
                        .addKeyValue("electionMs", e.result().electionMs())
                        .log("elected");
            case Event.LeaderChanged e ->
                line.addKeyValue("leader", e.leader()).log("leader changed");
            case Event.QuorumLost e ->
                line.addKeyValue("silent", e.silent()).log("this leader lost its quorum");
            case Event.LeadershipTransferBegun e ->
                line.addKeyValue("target", e.target())
                        .log(
                                e.cause() == TransferCause.PRIORITY
                                        ? "handing leadership over to a node of higher priority"
                                        : "handing leadership over");
            case Event.LeadershipTransferFailed e ->
                line.addKeyValue("target", e.target())
                        .log("leadership transfer failed; this node is still the leader");
            case Event.LogTruncated e ->
                line.addKeyValue("from", e.from())
                        .addKeyValue("to", e.to())
                        .log("log truncated: removed uncommitted entries");
            case Event.EntriesLost e ->
                line.addKeyValue("acknowledged", e.acknowledged())
                        .addKeyValue("lastIndex", e.lastIndex())
                        .log("this node lost entries that it acknowledged,"
                                + " and does not vote until it has them again;"
                                + " was its data directory restored from a copy?");
            case Event.Diverged e ->
                line.addKeyValue("other", e.other())
                        .addKeyValue("index", e.index())
                        .log(Advice.join(
                                "this node and another have different histories;"
                                        + " a data directory may have been restored from a copy",
                                "raftctl doctor"));
            case Event.Rebuilt e ->
                line.addKeyValue("index", e.index())
                        .log("the log has been rebuilt, and this node can vote again");
            case Event.AutopilotActed e ->
                line.log(
                        "the autopilot {}: {}",
                        AutopilotAction.of(e.action()).done(e.node()),
                        e.reason());
            case Event.ConfigurationChanged e ->
                line.addKeyValue("index", e.index())
                        .addKeyValue("members", members(e.configuration()))
                        .log("configuration changed");
            default -> {}
        }
    }

    private static String members(Configuration configuration) {
        return configuration.members().stream()
                .map(m -> m.replica() + "=" + m.address())
                .collect(Collectors.joining(","));
    }
}
