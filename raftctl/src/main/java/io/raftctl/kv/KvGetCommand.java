package io.raftctl.kv;

import io.raftctl.backup.BackupKeys;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Output;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv get}, which prints the value of one key. The read is linearizable
 * unless {@code --stale} is given.
 */
final class KvGetCommand extends Verb implements Callable<Integer>, Consumer<Long> {
    private final SnapshotOption snapshot = new SnapshotOption();
    private String key = "";
    private boolean stale;
    private boolean raw;
    private @Nullable Long at;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Print the value of a key",
                "The read is linearizable: it sees every write that completed before it"
                        + " started. The exit code is 7 if the key does not exist.",
                "The command prints a newline after the value, unless you give --raw. On a"
                        + " terminal, control characters other than line ends and tabs are"
                        + " shown as \\xNN. In output to a pipe or a file, no characters"
                        + " are escaped.",
                SnapshotOption.HELP);
        syntax.parameter("KEY").about("the key").takes(String.class, value -> key = value);
        syntax.option("--stale")
                .about("read from any node; the result may be stale")
                .flag(on -> stale = on);
        syntax.option("--at")
                .label("REVISION")
                .about("print the value that the key had at this revision")
                .takes(Long.class, this);
        syntax.option("--raw")
                .about("add no newline, and escape no characters even on a terminal")
                .flag(on -> raw = on);
        snapshot.describe(syntax);
        syntax.examples(
                "raftctl kv get greeting",
                "raftctl kv get greeting --at 12",
                "raftctl kv get greeting --snapshot backup.snap",
                "raftctl kv get photo --raw > photo.jpg",
                "raftctl kv get greeting --stale -o json");
    }

    /**
     * Receives the value of {@code --at}. This is a method because each additional lambda slows JVM
     * startup, and {@code kv get} is the most frequently used command.
     */
    @Override
    public void accept(Long revision) {
        at = revision;
    }

    @Override
    public Integer call() {
        Output output = globals().output();
        if (raw && output.format().isJson()) {
            throw Failure.usage("--raw cannot be used with JSON output")
                    .withNext("omit --raw; valueBase64 has the exact bytes");
        }
        snapshot.checkAbsent(stale, at);
        Path backup = snapshot.path();
        KeyValue kv = backup == null ? fromCluster() : fromBackup(backup);
        if (output.format().isJson()) {
            output.print("", json -> KeyValue.json(json, kv));
        } else {
            byte[] value = kv.value().toByteArray();
            if (raw || !globals().console().isTerminal("STDOUT")) {
                output.write(value);
            } else {
                output.write(TerminalValue.of(value));
            }
            output.write(raw ? "" : "\n");
            output.flush();
        }
        return 0;
    }

    private KeyValue fromBackup(Path path) {
        KeyRange range = KeyRange.of(KvCommand.key(key).toByteArray());
        return BackupKeys.read(
                        globals(),
                        path,
                        backup -> Optional.ofNullable(backup.keys(range).peek())
                                .map(item -> KeyValue.of(item, backup.revision())))
                .orElseThrow(() -> KvFailures.missing(key, snapshot));
    }

    private KeyValue fromCluster() {
        try (ClusterClient client = globals().clients().create()) {
            return at == null
                    ? current(client)
                    : new KvRequests(globals(), client)
                            .get(key, KvCommand.revision("--at", at), stale);
        }
    }

    private KeyValue current(ClusterClient client) {
        Outcome outcome = client.get(KvCommand.key(key), stale);
        if (outcome.code() == ErrorCode.NOT_FOUND) {
            throw KvFailures.missing(key, snapshot);
        }
        if (!outcome.ok()) {
            throw KvFailures.ofRead(outcome, stale);
        }
        Got got = outcome.response().getGot();
        return new KeyValue(
                KvCommand.key(key),
                outcome.body(),
                got.getCreateRevision(),
                got.getModRevision(),
                got.getVersion(),
                got.hasExpiring() ? (Boolean) got.getExpiring() : null,
                got.getRevision());
    }
}
