package io.raftctl.cli.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that raftctl reads a node's file as raftd does. */
class NodeFileTest {
    @Test
    void pathsAreRelativeToTheFile(@TempDir Path directory) throws IOException {
        NodeFile file = new NodeFile(Files.writeString(
                directory.resolve("raftd.toml"),
                "listen = 'h:1'\ntls = 'pki/n1'\n[backup]\ndir = 'backups'\n"));

        assertThat(requireNonNull(file.context()).tls())
                .containsEntry("tls", directory.resolve("pki/n1").toString());
        assertThat(file.backupDirectory()).isEqualTo(directory.resolve("backups"));
    }
}
