package io.raftctl.health.inspect;

import io.raftctl.cli.Effect;
import io.raftctl.cli.NodeArgument;
import io.raftctl.cli.Verb;
import io.raftd.protocol.wire.Diagnose;
import io.raftd.protocol.wire.Request;

/** {@code raftctl member settings} prints the settings with which the nodes run. */
public final class MemberSettingsCommand extends Verb {
    private static final Request REQUEST = Request.newBuilder()
            .setDiagnose(Diagnose.newBuilder().setSettingsOnly(true))
            .build();

    private final NodeArgument node = new NodeArgument(syntax, "all");

    public MemberSettingsCommand() {
        super(Effect.READS_CLUSTER, """
                Show the nodes' settings side by side
                Shows the values that are in effect, and whether each comes from a flag, the
                environment, the configuration file or a default. Settings that differ between nodes
                come first. Needs the admin role, but no quorum.
                -o wide adds the settings that have no value, and the file and line where each
                setting is defined. It also shows long values in full.
                $ raftctl member settings
                $ raftctl member settings n2 -o wide
                $ raftctl member settings -o json
                """);
    }

    @Override
    protected void run() {
        try (AskedNodes nodes = new AskedNodes(globals(), node.name(), "settings", false)) {
            print(SettingsDocument.of(nodes.first(REQUEST), nodes.missing()));
        }
    }
}
