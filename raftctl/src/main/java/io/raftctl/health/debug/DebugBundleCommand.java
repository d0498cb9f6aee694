package io.raftctl.health.debug;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.files.AtomicFile;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * {@code raftctl debug bundle}: collects diagnostic data from all reachable nodes, and saves the
 * data in one archive for a bug report.
 */
final class DebugBundleCommand extends Verb {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    private final Value<Path> file =
            syntax.path("FILE", "file to write, or - for stdout").required();
    private final Flag overwrite = syntax.flag("--overwrite", "replace FILE if it exists");

    DebugBundleCommand() {
        super(Effect.READS_CLUSTER, """
                Save a support bundle
                The bundle is a tar.gz file. It contains the findings of raftctl doctor, and each
                node's status, configuration, events, log messages, Raft log statistics, threads and
                JVM details. It contains no keys, values or secrets.
                A node that does not answer is skipped after 3 times --timeout (6s by default). The
                whole collection ends after 6 times --timeout (12s by default).
                $ raftctl debug bundle support.tar.gz
                $ raftctl debug bundle support.tar.gz --timeout 10s
                """);
    }

    @Override
    protected void run() throws IOException {
        if (file.get().toString().equals("-")) {
            if (globals().console().isTerminal("STDOUT")) {
                throw Failure.usage("cannot write a bundle to a terminal")
                        .withNext(Step.run("debug", "bundle", "support.tar.gz"));
            }
            globals().output().indivisible().write(collect().archive());
            globals().output().flush();
            return;
        }
        try (AtomicFile out =
                OutputFiles.create(OutputFiles.target(file.get(), overwrite.isSet()))) {
            SupportBundle bundle = collect();
            byte[] archive = bundle.archive();
            out.write(archive);
            out.publish();
            globals().invocation().changed();
            print(
                    "Saved " + file.get() + ": " + Phrases.size(archive.length) + " from "
                            + Phrases.and(bundle.nodes()),
                    json -> json.put("file", file.get().toString())
                            .put("fileBytes", archive.length)
                            .strings("nodes", bundle.nodes())
                            .strings("missing", bundle.missing()));
        }
    }

    private SupportBundle collect() {
        try (BundleCollector collector =
                new BundleCollector(globals(), globals().timeout(NODE_TIMEOUT))) {
            SupportBundle bundle = collector.collect();
            bundle.missing().forEach(part -> globals().say("Left out " + part));
            return bundle;
        }
    }
}
