package io.raftctl.e2e;

import io.raftctl.cli.Cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs raftctl for end-to-end tests, either through its launcher script or inside the test JVM. */
public final class Launchers {
    public static final Path ROOT = root();

    private Launchers() {}

    /** The exit code and output of a finished command. */
    public record Ended(int exit, String out, String err) {}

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
        ProcessBuilder builder =
                new ProcessBuilder(checkout.resolve("raftctl/bin/raftctl").toString());
        builder.command().addAll(words);
        return run(builder, environment);
    }

    /** Runs a shell script in a directory. Both launchers are on its PATH. */
    static Ended script(Path directory, Map<String, String> environment, String script) {
        String path = "PATH=$1/raftd/bin:$1/raftctl/bin:$PATH\n";
        return run(
                new ProcessBuilder("/bin/sh", "-c", path + script, "script", ROOT.toString())
                        .directory(directory.toFile()),
                environment);
    }

    private static Ended run(ProcessBuilder builder, Map<String, String> environment) {
        builder.environment().putAll(environment);
        builder.redirectInput(Path.of("/dev/null").toFile());
        try {
            Path out = Files.createTempFile("out", ".txt");
            Path err = Files.createTempFile("err", ".txt");
            try {
                Process process = builder.redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
                if (!process.waitFor(60, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new AssertionError(builder.command() + " is still running after 60 s: "
                            + Files.readString(out) + Files.readString(err));
                }
                return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
            } finally {
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    /** Runs a raftctl command inside this JVM. */
    public static Ended inside(Map<String, String> environment, List<String> words) {
        Cli cli = new Cli();
        environment.forEach(cli::with);
        Cli.Result result = cli.run(words.toArray(String[]::new));
        return new Ended(result.exit(), result.out(), result.err());
    }
}
