package io.raftd.sim;

import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Message;

import java.util.List;

/**
 * Checks that no node receives or stores data of a feature level that its release does not support.
 * A simulated node of an older release runs today's code, but announces a lower level, founds a
 * cluster at that level, and migrates nothing.
 */
final class MixedReleases {
    static final int NEW = Configuration.NEWEST_LEVEL;

    private MixedReleases() {}

    /** Returns whether the node's release has a command. The first had only plain writes. */
    static boolean knows(SimNode node, byte[] command) {
        return node.release() >= MvccCommand.LEVEL || !CommandCodec.isMvcc(command);
    }

    static void received(SimNode node, Message message) {
        if (message instanceof Message.AppendEntries append) {
            stored(node, append.entries());
        } else if (message instanceof Message.InstallSnapshot install) {
            stored(node, install.snapshot().point().configuration());
        }
    }

    static void stored(SimNode node, List<Entry> entries) {
        entries.stream()
                .filter(e -> e.type() == EntryType.CONFIGURATION)
                .forEach(e -> stored(node, ConfigurationCodec.decode(e.payload())));
    }

    static void stored(SimNode node, Configuration configuration) {
        Violation.unless(
                configuration.featureLevel() <= node.release(),
                "Feature level: %s supports only level %d, but receives %s",
                node.id(),
                node.release(),
                configuration);
    }
}
