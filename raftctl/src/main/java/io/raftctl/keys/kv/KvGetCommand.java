package io.raftctl.keys.kv;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Output;
import io.raftctl.storage.past.BackupKeys;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Implements {@code raftctl kv get}, which prints the value of one key. The read is linearizable
 * unless {@code --stale} is given.
 */
final class KvGetCommand extends Verb {
    private final Value<String> key = syntax.text("KEY", "the key").required();
    private final Flag stale =
            syntax.flag("--stale", "read from any node; the result may be stale");
    private final Option<Long> at =
            syntax.number("--at REVISION", "print the value that the key had at this revision");
    private final Flag raw = syntax.flag("--raw", """
            do not add a newline or escape characters, even on a terminal
            """);
    private final SnapshotOption snapshot = new SnapshotOption(syntax);

    KvGetCommand() {
        super(Effect.READS_CLUSTER, """
                Print the value of a key
                The read is linearizable: it sees every write that completed before it started. The
                exit code is 7 if the key does not exist.
                The command prints a newline after the value, unless you pass --raw. On a terminal,
                control characters other than line ends and tabs are shown as \\xNN. In output to a
                pipe or a file, no characters are escaped.
                %s
                $ raftctl kv get greeting
                $ raftctl kv get greeting --at 12
                $ raftctl kv get greeting --snapshot backup.snap
                $ raftctl kv get photo --raw > photo.jpg
                $ raftctl kv get greeting --stale -o json
                """.formatted(SnapshotOption.HELP));
    }

    @Override
    protected void run() {
        Output output = globals().output();
        if (raw.isSet() && output.format().isJson()) {
            throw Failure.usage("--raw cannot be used with JSON output")
                    .withNext("omit --raw; the JSON field valueBase64 has the exact bytes");
        }
        snapshot.checkAbsent(stale.isSet(), at.get());
        Path backup = snapshot.path();
        KeyValue kv = backup == null ? fromCluster() : fromBackup(backup);
        if (output.format().isJson()) {
            output.print("", json -> KeyValue.json(json, kv));
        } else {
            byte[] value = kv.value().toByteArray();
            if (raw.isSet() || !globals().console().isTerminal("STDOUT")) {
                output.write(value);
            } else {
                output.write(TerminalValue.of(value));
            }
            output.write(raw.isSet() ? "" : "\n");
            output.flush();
        }
    }

    private KeyValue fromBackup(Path path) {
        KeyRange range = KeyRange.of(KvCommand.key(key.get()).toByteArray());
        return BackupKeys.read(
                        globals(),
                        path,
                        backup -> Optional.ofNullable(backup.keys(range).peek())
                                .map(item -> KeyValue.of(item, backup.revision())))
                .orElseThrow(() -> KvFailures.missing(key.get(), snapshot));
    }

    private KeyValue fromCluster() {
        try (ClusterClient client = globals().clients().create()) {
            return at.get() == null
                    ? current(client)
                    : new KvRequests(globals(), client)
                            .get(key.get(), KvCommand.revision("--at", at.get()), stale.isSet());
        }
    }

    private KeyValue current(ClusterClient client) {
        Outcome outcome = client.get(KvCommand.key(key.get()), stale.isSet());
        if (outcome.code() == ErrorCode.NOT_FOUND) {
            throw KvFailures.missing(key.get(), snapshot);
        }
        if (!outcome.ok()) {
            throw KvFailures.ofRead(outcome, stale.isSet());
        }
        Got got = outcome.response().getGot();
        return new KeyValue(
                KvCommand.key(key.get()),
                outcome.body(),
                got.getCreateRevision(),
                got.getModRevision(),
                got.getVersion(),
                got.hasExpiring() ? (Boolean) got.getExpiring() : null,
                got.getRevision());
    }
}
