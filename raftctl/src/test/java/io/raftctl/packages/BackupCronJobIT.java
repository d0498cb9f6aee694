package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets Kubernetes' own controllers run the example CronJob against the example StatefulSet. */
@Tag("packages")
class BackupCronJobIT {
    @TempDir
    private Path directory;

    @Test
    void savesCompressedBackupsByHandAndOnItsSchedule() throws Exception {
        LocalKubernetes kubernetes = new LocalKubernetes(directory);
        Bash machine = kubernetes.machine();
        try {
            kubernetes.start(ContainerImage.build(directory));
            machine.run("cp '%s'/*.yaml .".formatted(ContainerImage.EXAMPLES));
            machine.run(PageScript.of("kubernetes.md", "Start a cluster"));
            String client = "raftctl --tls pki/admin -e raftd-client:7001 ";
            machine.run(client + "wait healthy; " + client + "kv put greeting saved");

            machine.run(PageScript.of("kubernetes.md", "Back up every night"));
            String volume =
                    machine.run("kubectl get pvc raftd-backups -o jsonpath='{.metadata.uid}'");
            String backups = "volumes/" + volume + "/backups/";
            assertThat(machine.run("gzip -t %1$s*.gz; raftctl kv get greeting --snapshot %1$s -q"
                            .formatted(backups)))
                    .isEqualTo("saved");

            machine.run("kubectl patch cronjob raftd-backup"
                    + " -p '{\"spec\": {\"schedule\": \"* * * * *\"}}'");
            machine.eventually("ls %s*.snap.gz | sed -n 2p | grep .".formatted(backups));
        } finally {
            kubernetes.destroy();
        }
    }
}
