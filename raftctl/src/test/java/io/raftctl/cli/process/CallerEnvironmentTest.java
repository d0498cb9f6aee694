package io.raftctl.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Globals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * raftctl can run a user's command, and that command may call raftctl again. This test checks that
 * both calls use the same cluster and certificate.
 */
class CallerEnvironmentTest {
    @TempDir
    Path directory;

    @Test
    void contextNoneAlsoAppliesInsideTheCommand() {
        Globals outer = new Cli().with("RAFTCTL_CONTEXT", "prod").globals();
        outer.connection().contexts().choose("none");
        assertThat(CallerEnvironment.of(outer)).containsEntry("RAFTCTL_CONTEXT", "none");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-q",
                "-e b:1 --tls off",
                "--tls /pki/ops",
                "--cacert /a/ca.pem --cert /b/me.pem --key /b/me.key",
                "--context prod"
            })
    void connectionOptionsOverrideTheCallersVariables(String options) throws IOException {
        Path config = Files.writeString(directory.resolve("config.toml"), """
            [contexts.prod]
            endpoints = ["c:1"]
            tls = "/pki/prod"
            production = true
            """);
        Globals outer = new Cli()
                .with("RAFTCTL_CONFIG", config.toString())
                .with("RAFTCTL_ENDPOINTS", "a:1")
                .with("RAFTCTL_TLS", "/pki/other")
                .globals();
        String[] words = (options + " version").split(" ");
        Cli.RUNNER.parser(outer, List.of(words)).parseArgs(words);
        Cli command = new Cli();
        CallerEnvironment.of(outer).forEach(command::with);
        Globals inner = command.globals();
        assertThat(inner.connection().endpoints()).isEqualTo(outer.connection().endpoints());
        assertThat(inner.connection().tls().files())
                .isEqualTo(outer.connection().tls().files());
        assertThat(inner.connection().production()).isEqualTo(outer.connection().production());
    }
}
