package io.raftd.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.names.AlarmCode;
import io.raftd.node.LostFiles;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a node's status can raise each alarm. A new alarm needs a case here. */
class AlarmsTest {
    private final ServerFixture node = new ServerFixture();

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void eachConditionRaisesOnlyItsOwnAlarm(AlarmCode alarm) {
        switch (alarm) {
            case NO_SPACE -> node.diskFull = true;
            case DIVERGED -> node.diverged = true;
            case DISK_STALLED -> node.diskStalledMs = 3000;
            case SNAPSHOT_DAMAGED -> node.snapshotDamage = "wrong checksum";
            case FILES_LOST -> node.lostFiles = new LostFiles(LostFiles.Stage.STUCK, "log/1.log");
            case DIRECTORY_LOST -> node.lostFiles = new LostFiles(LostFiles.Stage.DIRECTORY, "n1");
            case CERTIFICATE_EXPIRES -> node.tls.setRenewByMs(1);
            case CERTIFICATE_UNUSABLE -> node.tls.setProblem("it has expired");
            case ACCEPTS_PLAIN -> node.tls.setAcceptsPlain(true);
            case ACCEPTS_ANONYMOUS -> node.tls.setOptionalCertificates(true);
            case RELOAD_FAILED -> node.tls.setFailedReload("the key is missing");
            case RULE_MATCHES_NOTHING -> node.tls.setFlawedRule("CN=nobody");
            default -> throw new AssertionError("no case raises " + alarm);
        }
        assertThat(node.report.status().getAlarmsList()).containsExactly(alarm.word());
    }
}
