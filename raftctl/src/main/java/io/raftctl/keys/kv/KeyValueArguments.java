package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedPasswords;
import io.raftctl.cli.Value;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The key and value arguments of {@code kv put} and {@code kv cas}. The value comes from the
 * command line, standard input or a file.
 */
public final class KeyValueArguments {
    /** The largest value that any node can be configured to accept. */
    private static final int MAX_VALUE_BYTES = 16 << 20;

    private final Value<String> key;
    private final Option<String> text;
    private final Option<Path> file;

    public KeyValueArguments(Syntax syntax) {
        key = syntax.text("KEY", "the key").required();
        text = syntax.text("VALUE", "the value; - reads it from standard input");
        file = syntax.path("--file FILE", "read the value from a file; - is standard input");
    }

    public ByteString key() {
        return KvCommand.key(key.get());
    }

    public ByteString value(Globals globals) {
        if (text.get() == null && file.get() == null && key.get().indexOf('=') > 0) {
            throw Failure.usage("VALUE is missing; put a space, not '=', between KEY and VALUE")
                    .withNext(withKeySplit(globals.invocation().arguments()));
        }
        if ((text.get() == null) == (file.get() == null)) {
            throw Failure.usage(
                            text.get() == null
                                    ? "VALUE is missing"
                                    : "VALUE cannot be used with --file")
                    .withNext("pass either a value or --file FILE");
        }
        if (text.get() != null && !text.get().equals("-")) {
            return ByteString.copyFromUtf8(text.get());
        }
        Path source = file.get() == null || file.get().toString().equals("-") ? null : file.get();
        try (InputStream in =
                source == null ? globals.console().in() : Files.newInputStream(source)) {
            byte[] bytes = in.readNBytes(MAX_VALUE_BYTES + 1);
            if (bytes.length > MAX_VALUE_BYTES) {
                throw new Failure(
                                ErrorCode.TOO_LARGE,
                                "the value is larger than " + Phrases.size(MAX_VALUE_BYTES))
                        .withNext("split the value across several keys; by default, nodes accept"
                                + " requests of up to 1.5 MiB");
            }
            if (bytes.length == 0) {
                globals.say(
                        (source == null ? "stdin" : source) + " is empty, so the value is empty");
            }
            return ByteString.copyFrom(bytes);
        } catch (InterruptedIOException e) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
        } catch (IOException e) {
            throw Failure.usage("cannot read " + (source == null ? "standard input" : source) + ": "
                            + FileProblem.reason(e))
                    .withNext("set --file to a readable file, or pass the value as an argument");
        }
    }

    /** Returns the user's command with {@code KEY=VALUE} written as two arguments. */
    private String withKeySplit(List<String> arguments) {
        StringBuilder line = new StringBuilder("raftctl");
        for (String argument : TypedPasswords.omit(arguments)) {
            for (String word : argument.equals(key.get())
                    ? key.get().split("=", 2)
                    : new String[] {argument}) {
                line.append(' ').append(ShellWord.of(word));
            }
        }
        return line.toString();
    }
}
