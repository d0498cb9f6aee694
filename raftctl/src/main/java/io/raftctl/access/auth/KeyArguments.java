package io.raftctl.access.auth;

import io.raftctl.cli.EmptyValues;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.Value;
import io.raftctl.cli.output.Text;
import io.raftd.keys.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The keys of a permission, as they are typed: {@code KEY [END] [--prefix] [--from-key]}. */
final class KeyArguments {
    private static final byte[] ZERO = {0};

    private final Value<String> key;
    private final Option<String> end;
    private final Flag prefix;
    private final Flag fromKey;
    private final Flag force;

    KeyArguments(Syntax syntax) {
        key = syntax.text("KEY", "the key, or the first key of the range").required();
        end = syntax.text("END", "the first key after the range");
        prefix = syntax.flag("--prefix", "all keys that start with KEY");
        fromKey = syntax.flag("--from-key", "KEY and all keys after it");
        force = syntax.flag("--force", """
                allow an empty KEY as a prefix, or as the start of a range
                """);
        syntax.guard(this::checkStart);
    }

    private void checkStart() {
        if (prefix.isSet()) {
            EmptyValues.checkPrefix(key.get(), force);
        } else if (fromKey.isSet() || end.get() != null) {
            EmptyValues.checkFirstKey(key.get(), force);
        }
    }

    KeyRange range() {
        if (prefix.isSet() && fromKey.isSet()
                || end.get() != null && (prefix.isSet() || fromKey.isSet())) {
            throw Failure.usage("END, --prefix and --from-key are mutually exclusive")
                    .withNext("use only one of them");
        }
        byte[] typed = key.get().getBytes(StandardCharsets.UTF_8);
        // As in etcd, the smallest key stands for the empty one.
        byte[] first = typed.length == 0 ? ZERO : typed;
        if (prefix.isSet() || fromKey.isSet()) {
            return new KeyRange(first, prefix.isSet() ? KeyRange.prefix(typed).end() : ZERO);
        }
        if (end.get() == null) {
            if (typed.length == 0) {
                throw Failure.usage("the key is empty")
                        .withNext("for all keys, add --prefix --force");
            }
            return KeyRange.of(typed);
        }
        byte[] after = end.get().getBytes(StandardCharsets.UTF_8);
        if (Arrays.compareUnsigned(first, after) >= 0) {
            throw Failure.usage(
                            "END '" + end.get() + "' does not come after KEY '" + key.get() + "'")
                    .withNext("pass an END that sorts after KEY, or use --prefix or --from-key");
        }
        return new KeyRange(first, after);
    }

    /** Returns the prefix that a single key looks like, or null. */
    @Nullable
    String intendedPrefix() {
        return range().isSingle() ? TypedKey.equivalentPrefix(key.get()) : null;
    }

    /** Describes a range in the terms in which it is typed. */
    static String text(KeyRange range) {
        String first = "'" + Text.printable(range.key()) + "'";
        if (range.isSingle()) {
            return "the key " + first;
        }
        if (Arrays.equals(range.end(), ZERO)) {
            return Arrays.equals(range.key(), ZERO)
                    ? "all keys"
                    : "the keys from " + first + " onwards";
        }
        return Arrays.equals(range.end(), KeyRange.prefix(range.key()).end())
                ? "the prefix " + first
                : "the keys from " + first + " up to but excluding '" + Text.printable(range.end())
                        + "'";
    }
}
