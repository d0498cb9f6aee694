package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that raftd and raftctl handle paths that contain umlauts and spaces. The tests use the
 * locales that are typical of cron, ssh and containers. The steps run in a shell script, because
 * the test's own JVM may be unable to encode such paths.
 */
@Tag("gate")
class LocaleIT {
    private static final String INSTALL = """
            set -eu
            root=$1
            install=$PWD/'Prüfung (1)'
            mkdir -p "$install/raftctl/target/run/1" 'Überprüfung (1)'
            for module in common raftd raftctl; do
                mkdir -p "$install/$module"
                cp -R "$root/$module/bin" "$install/$module"
            done
            cp -R "$root/raftctl/target/stage/lib" "$install/raftctl/target/run/1"
            ln -s run/1 "$install/raftctl/target/stage"
            cd 'Überprüfung (1)'
            # The environment holds the locale and little else.
            program() {
                name=$1
                shift
                env -i PATH="$PATH" XDG_STATE_HOME="$PWD/Zustände" "$locale" \\
                    "$install/$name/bin/$name" "$@"
            }
            """;

    private static final String DATA = """
            trap 'program raftctl playground destroy --yes >&2' EXIT
            printf 'Grüße' >Wert-ä.txt
            for locale in LC_ALL=C.UTF-8 LC_ALL=C LC_ALL=de_DE.UTF-8; do
                program raftctl playground --detach --nodes 1 --base-port auto >&2
                eval "$(program raftctl playground env)"
                program raftctl kv put "ä$locale" --file Wert-ä.txt -e "$RAFTCTL_ENDPOINTS" >&2
                program raftctl kv scan -e "$RAFTCTL_ENDPOINTS" -o jsonl | grep -c 'Grüße'
                program raftd check --id n1 --listen "$RAFTCTL_ENDPOINTS" \\
                    --data Zustände/raftctl/playground/n1/data | grep -o 'n1/data is in use'
                program raftctl playground down >&2
            done
            """;

    private static final String FILES = """
            printf 'id = "n1"\\nlisten = "127.0.0.1:1"\\njoin = "127.0.0.1:2"\\n' >Größe.toml
            echo "data = \\"$PWD/Müller\\"" >>Größe.toml
            echo version >Befehle-ä.txt
            mkdir -p '../??berpr??fung (1)/Daten'
            : >'../??berpr??fung (1)/Daten/identity'
            for locale in LC_ALL=POSIX LANG= LANG=de_DE.UTF-8; do
                program raftd check --config Größe.toml | grep -o '(1)/Müller will be'
                program raftctl shell -f Befehle-ä.txt
                program raftd check --id n1 --listen 127.0.0.1:1 --join 127.0.0.1:2 \\
                    --data Daten 2>&1 | grep -o '/.*/Daten has no data, but .*fung (1)/Daten does'
            done
            """;

    @TempDir
    private Path temp;

    @Test
    void nodeUsesSameDataDirectoryInEveryLocale() throws Exception {
        assertThat(run(INSTALL + DATA))
                .containsExactly(
                        "1",
                        "n1/data is in use",
                        "2",
                        "n1/data is in use",
                        "3",
                        "n1/data is in use");
        assertThat(temp.toFile().list()).hasSize(5);
    }

    @Test
    void findsNonAsciiFileNamesInEveryLocale() throws Exception {
        assertThat(run(INSTALL + FILES))
                .hasSize(9)
                .allMatch(line -> line.endsWith("/Müller will be")
                        || line.startsWith("raftctl ")
                        || line.endsWith("/Überprüfung (1)/Daten has no data, but " + temp
                                + "/??berpr??fung (1)/Daten does"));
    }

    private List<String> run(String script) throws IOException {
        Path file = Files.writeString(temp.resolve("script"), script);
        Running shell = Subprocess.of("sh", file.toString(), Sources.ROOT.toString())
                .in(temp)
                .within(Duration.ofMinutes(5))
                .capture(temp, "script");
        try {
            return shell.finish().lines().toList();
        } finally {
            shell.process().destroy();
        }
    }
}
