package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.api.Bytes;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.RaftdClient;
import io.raftd.testing.Ended;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the kv verbs print the same for a backup as for the cluster that it came from. */
class LookInsideIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    Path temp;

    @Test
    @Tag("smoke")
    void backupAnswersLikeItsCluster() throws InterruptedException {
        daemons.bootstrap(1);
        String backup = temp + "/backup";
        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND));
                HeldLock lock = client.lock("job")) {
            client.put("app/expiring", "older than the restore", Duration.ofHours(1));
            client.put("app/restored", "line\n\033[2J");
            daemons.look("snapshot", "save", temp + "/first");
            // After a restore, a snapshot's revisions count from that restore.
            daemons.look("snapshot", "restore", temp + "/first", "--yes");
            client.fenced(lock).put("app", "");
            client.put("app0", "after the prefix");
            client.put(Bytes.of(new byte[] {-1}), Bytes.of(new byte[] {0, -1}));
            daemons.look("snapshot", "save", backup);
            for (String command : List.of(
                    "get app/restored",
                    "get app/expiring",
                    "get app",
                    "get ap",
                    "scan",
                    "scan app/",
                    "scan app --limit 2",
                    "scan none",
                    "export",
                    "export app/")) {
                for (String format : List.of("table", "wide", "json", "jsonl")) {
                    assertSame("kv " + command + " -o " + format, backup);
                }
            }
        }
    }

    private void assertSame(String command, String backup) {
        Ended online = daemons.inside(command.split(" "));
        Ended offline = Launchers.inside(
                Map.of("RAFTCTL_ENDPOINTS", "no address"),
                List.of((command + " --snapshot " + backup).split(" ")));
        assertThat(new Ended(
                        offline.exit(),
                        withoutDeadlines(offline),
                        offline.err().replace(" in the backup", "")))
                .as(command)
                .isEqualTo(new Ended(online.exit(), withoutDeadlines(online), online.err()));
    }

    /** A deadline that is computed from a cluster's answer is late by that answer's delay. */
    private static String withoutDeadlines(Ended ended) {
        return ended.out().replaceAll("(\"expiresAt\":)\"[^\"]+\"", "$1");
    }
}
