package io.raftctl.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/** Implements {@code raftctl kv}, the group of verbs that read and write keys. */
public final class KvCommand implements Verb, VerbGroup {
    private static final int MAX_KEY = 4096;

    private final Globals globals;

    public KvCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Reads and writes keys.");
        syntax.examples(
                "raftctl kv put greeting hello",
                "raftctl kv get greeting",
                "raftctl kv scan user/ --limit 10",
                "raftctl kv incr visits");
    }

    @Override
    public List<String> names() {
        return List.of("put", "get", "del", "cas", "scan", "incr");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "put" -> new KvPutCommand(globals);
            case "get" -> new KvGetCommand(globals);
            case "del" -> new KvDelCommand(globals);
            case "cas" -> new KvCasCommand(globals);
            case "scan" -> new KvScanCommand(globals);
            case "incr" -> new KvIncrCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Encodes a key as UTF-8, and checks that it has 1 to {@value #MAX_KEY} bytes. */
    static ByteString key(String text) {
        ByteString key = ByteString.copyFromUtf8(text);
        if (key.isEmpty() || key.size() > MAX_KEY) {
            throw Failure.usage("key of " + key.size() + " bytes is not within 1 to " + MAX_KEY);
        }
        return key;
    }
}
