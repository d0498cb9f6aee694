package io.raftctl.e2e;

import io.raftctl.cli.Cli;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs raftctl for end-to-end tests, either through its launcher script or inside the test JVM. */
public final class Launchers {
    public static final Path ROOT = root();

    private Launchers() {}

    private static Path root() {
        Path here = Path.of("").toAbsolutePath();
        for (Path dir = here; dir != null; dir = dir.getParent()) {
            if (Files.exists(dir.resolve("raftctl/bin/raftctl"))) {
                return dir;
            }
        }
        throw new IllegalStateException("no source checkout contains " + here);
    }

    /** Runs raftctl as a subprocess. Fails if it does not exit within a minute. */
    public static Ended raftctl(Map<String, String> environment, List<String> words) {
        return raftctl(ROOT, environment, words);
    }

    /** Runs the raftctl of another checkout. */
    public static Ended raftctl(
            Path checkout, Map<String, String> environment, List<String> words) {
        return run(
                Subprocess.of(checkout.resolve("raftctl/bin/raftctl").toString())
                        .with(words),
                environment);
    }

    /** Runs a shell script in a directory. Both launchers are on its PATH. */
    public static Ended script(Path directory, Map<String, String> environment, String script) {
        String path = "PATH=$1/raftd/bin:$1/raftctl/bin:$PATH\n";
        return run(
                Subprocess.of("/bin/sh", "-c", path + script, "script", ROOT.toString())
                        .in(directory),
                environment);
    }

    private static Ended run(Subprocess program, Map<String, String> environment) {
        return program.env(environment).noInput().within(Duration.ofMinutes(1)).run();
    }

    /** Runs a raftctl command inside this JVM. */
    public static Ended inside(Map<String, String> environment, List<String> words) {
        Cli cli = new Cli();
        environment.forEach(cli::with);
        Cli.Result result = cli.run(words.toArray(String[]::new));
        return new Ended(result.exit(), result.out(), result.err());
    }
}
