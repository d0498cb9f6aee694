package io.raftctl.cli;

import io.raftctl.output.Text;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.protocol.wire.Status;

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

    private static SettingInfo.Builder timer(String name, long ms) {
        return SettingInfo.newBuilder()
                .setName(name)
                .setValue(Text.exactly(ms))
                .setMs(ms)
                .setAgreement(Agreement.SHOULD);
    }
}
