package io.raftctl.keys.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Output;
import io.raftctl.storage.files.RestoreRule.Kind;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.keys.KeyTally;
import io.raftctl.storage.keys.PinnedRange;
import io.raftctl.storage.past.BackupKeys;
import io.raftd.client.ClusterClient;
import io.raftd.files.ByteMeters;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Implements {@code raftctl kv export}, which prints keys and their values as JSON lines. All keys
 * are read at the same revision.
 */
final class KvExportCommand extends Verb {
    private final Value<String> prefix = syntax.text("PREFIX", """
            export only keys that start with this text (default: all keys)
            """).orElse("");
    private final Option<Long> at =
            syntax.number("--at REVISION", "export the keys as they were at this revision");
    private final SnapshotOption snapshot = new SnapshotOption(syntax);
    private long exported;

    /**
     * Whether the last line lacks its end. That is held back until more follows or all is done, so
     * that even the output of a killed process is no valid input.
     */
    private boolean lineIsOpen;

    private final KeyTally leftOut = new KeyTally();

    KvExportCommand() {
        super(Effect.READS_CLUSTER, """
                Print keys as JSON lines
                All keys are read at one revision. If a key has a TTL, its line includes the expiry
                time in 'expiresAt' and the lease id in 'lease'. Locks and expired keys are left
                out. 'raftctl kv import' reads this format.
                With --at, if a key with a TTL has changed since that revision, raftctl replays the
                log to find the key's old expiry time. The replay needs the admin role. If the
                replay fails, the exit code is 11.
                If the export fails, its last line says so, and kv import refuses the file.
                %s The file is verified before any key is printed, so a backup from a pipe is first
                copied to TMPDIR (default /tmp).
                $ raftctl kv export config/ >config.jsonl
                $ raftctl kv export config/ --at 1200 | raftctl kv import - --yes
                $ raftctl kv export config/ --snapshot backup.snap >config.jsonl
                """.formatted(SnapshotOption.HELP));
    }

    @Override
    protected void run() {
        KvCommand.checkStreamFormat(globals(), "kv export");
        globals().output().indivisible();
        snapshot.checkAbsent(false, at.get());
        KeyRange range = KeyRange.prefix(prefix.get().getBytes(UTF_8));
        Path path = snapshot.path();
        long revision;
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            revision = path == null
                    ? exportCluster(range)
                    : BackupKeys.readVerified(
                            globals(),
                            path,
                            backup -> export(
                                    backup.keys(range), backup::revision, backup::deadlineMs));
        }
        if (lineIsOpen) {
            globals().output().write("}\n");
            globals().output().flush();
            lineIsOpen = false;
        }
        if (exported + leftOut.count() == 0) {
            KvCommand.explainNoMatch(globals(), prefix.get(), snapshot.words());
        }
        if (!globals().format().isJson()) {
            globals()
                    .say("Exported " + Phrases.count(exported, "key")
                            + (prefix.get().isEmpty()
                                    ? ""
                                    : " with the prefix '" + prefix.get() + "'")
                            + " at revision " + revision
                            + (leftOut.count() == 0
                                    ? ""
                                    : "; left out " + leftOut
                                            + ", because locks and expired keys are not exported"));
        }
    }

    /** Ends the output with a line that no import accepts, because a pipe hides the exit code. */
    @Override
    protected void failed(Failure failure) {
        if (!globals().console().isTerminal("STDOUT")) {
            PrintStream out = new PrintStream(globals().console().out(), true, UTF_8);
            // A PrintStream ignores a closed pipe, in which case nobody is left to tell.
            out.print((lineIsOpen ? "}\n" : "")
                    + Json.object(json -> json.put(ImportFile.FAILED, failure.getMessage()))
                    + "\n");
            out.flush();
        }
    }

    private long exportCluster(KeyRange range) {
        long revision = at.get() == null ? 0 : KvCommand.revision("--at", at.get());
        try (ClusterClient client = globals().clients().forBulk()) {
            KvRequests requests = new KvRequests(globals(), client);
            LongConsumer meter = globals().progress().begin("Exporting", ByteMeters.UNKNOWN);
            PinnedRange pinned = new PinnedRange("export", revision, next -> {
                TxnResult.OpResult page = requests.range(next, false);
                meter.accept(page.getSerializedSize());
                return page;
            });
            ExportDeadlines deadlines =
                    new ExportDeadlines(globals(), client, pinned::revision, at.get() != null);
            long read = export(pinned.keys(range), pinned::revision, deadlines::of);
            deadlines.checkKnown();
            return read;
        }
    }

    /** Prints all keys, and returns their revision. */
    private long export(
            KeyCursor<io.raftd.protocol.wire.KeyValue> keys,
            LongSupplier revision,
            ToLongFunction<io.raftd.protocol.wire.KeyValue> deadlines) {
        Output out = globals().output();
        while (keys.hasNextPage()) {
            try {
                for (var item : keys.nextPage()) {
                    print(item, revision.getAsLong(), deadlines);
                }
            } finally {
                out.flush();
            }
        }
        return revision.getAsLong();
    }

    private void print(
            io.raftd.protocol.wire.KeyValue item,
            long revision,
            ToLongFunction<io.raftd.protocol.wire.KeyValue> deadlines) {
        Kind kind = Kind.of(item);
        long deadlineMs = kind == Kind.EXPIRING ? deadlines.applyAsLong(item) : 0;
        if (kind.aged(deadlineMs, globals().machine().currentTimeMillis()) == Kind.ABSENT) {
            leftOut.add(item.getKey());
            return;
        }
        globals().output().writeUnclosedJson(lineIsOpen ? "}\n" : "", json -> {
            KeyValue.jsonWithoutExpiry(json, KeyValue.of(item, revision));
            if (kind == Kind.EXPIRING) {
                json.time(ImportFile.EXPIRES_AT, deadlineMs)
                        .put(ImportFile.LEASE, Long.toHexString(item.getLease()));
            }
        });
        lineIsOpen = true;
        exported++;
    }
}
