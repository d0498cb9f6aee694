package io.raftctl.cli;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.OutputFormat;
import io.raftd.files.Build;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements {@code raftctl version}, which prints the version of this program. */
public final class VersionCommand extends Verb {
    public VersionCommand() {
        super(Effect.READS_LOCAL, """
                Print the version
                raftctl --version and raftctl -V do the same. Use -o wide to see which Java
                runtime and start-up archive raftctl is using.
                $ raftctl version
                $ raftctl version -o json
                """);
    }

    @Override
    protected void run() {
        String version = current();
        String java = Runtime.version().toString();
        List<String> lines = new ArrayList<>(List.of("raftctl " + Build.describe(version)));
        if (globals().format() == OutputFormat.WIDE) {
            lines.add("Java " + java + " in " + System.getProperty("java.home"));
            lines.add("start-up archive: " + archive());
        }
        print(Document.lines(
                lines,
                json -> json.put("version", version)
                        .put("commit", Build.commit())
                        .put("java", java)));
    }

    /** The JVM ignores an archive that it cannot use, and then shares no classes at all. */
    private static String archive() {
        String flag = "-XX:AOTCache=";
        boolean loaded = System.getProperty("java.vm.info", "").contains("sharing");
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith(flag))
                .map(argument -> argument.substring(flag.length()))
                .reduce((_, last) -> last)
                .map(file -> loaded ? file : "none, because Java rejected " + file)
                .orElse("none");
    }

    /** Returns the version from the jar's manifest, or "unpackaged" outside a jar. */
    public static String current() {
        @Nullable String version = VersionCommand.class.getPackage().getImplementationVersion();
        return version == null ? "unpackaged" : version;
    }
}
