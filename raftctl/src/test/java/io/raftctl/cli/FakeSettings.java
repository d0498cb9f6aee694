package io.raftctl.cli;

import io.raftctl.cli.output.Text;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.protocol.wire.Status;

import java.util.List;

/** Puts the settings that members compare into a made-up status. */
public final class FakeSettings {
    private FakeSettings() {}

    public static void share(Status.Builder status, String name, String value, Agreement need) {
        status.addSharedSettingsBuilder().setName(name).setValue(value).setAgreement(need);
    }

    /** Replaces all shared settings with the two timers. */
    public static void timers(Status.Builder status, long heartbeatMs, long electionTimeoutMs) {
        status.clearSharedSettings()
                .addSharedSettings(timer("election-timeout", electionTimeoutMs))
                .addSharedSettings(timer("heartbeat", heartbeatMs));
    }

    /** Gives these nodes a heartbeat of 3 s and a timeout of 10 s, and the others the defaults. */
    public static void slowDown(FakeCluster cluster, String... ids) {
        cluster.on(Request.OpCase.STATUS, (node, request, body) -> {
            boolean slow = List.of(ids).contains(node.id());
            Status.Builder status = node.status();
            timers(status, slow ? 3000 : 100, slow ? 10_000 : 1000);
            return FakeNode.Answer.of(Response.newBuilder().setStatus(status));
        });
    }

    private static SettingInfo.Builder timer(String name, long ms) {
        return SettingInfo.newBuilder()
                .setName(name)
                .setValue(Text.exactly(ms))
                .setMs(ms)
                .setAgreement(Agreement.SHOULD);
    }
}
