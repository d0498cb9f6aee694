package io.raftctl.auth;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedKey;
import io.raftctl.output.Text;
import io.raftd.keys.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The keys of a permission, as they are typed: {@code KEY [END] [--prefix] [--from-key]}. */
final class KeyArguments {
    private static final byte[] ZERO = {0};

    private String key = "";
    private @Nullable String end;
    private boolean prefix;
    private boolean fromKey;

    void describe(Syntax syntax) {
        syntax.parameter("KEY")
                .about("the key, or the first of the keys")
                .takes(String.class, typed -> key = typed);
        syntax.optionalParameter("END")
                .about("the first key after the range")
                .takes(String.class, typed -> end = typed);
        syntax.option("--prefix").about("all keys that start with KEY").flag(on -> prefix = on);
        syntax.option("--from-key").about("KEY and all keys after it").flag(on -> fromKey = on);
        // The rule for all verbs reads this option.
        syntax.option("--force")
                .about("allow an empty KEY as a prefix, or as the start of a range")
                .flag(on -> {});
    }

    KeyRange range() {
        if (prefix && fromKey || end != null && (prefix || fromKey)) {
            throw Failure.usage("END, --prefix and --from-key exclude each other")
                    .withNext("give only one of them");
        }
        byte[] typed = key.getBytes(StandardCharsets.UTF_8);
        // As in etcd, the smallest key stands for the empty one.
        byte[] first = typed.length == 0 ? ZERO : typed;
        if (prefix || fromKey) {
            return new KeyRange(first, prefix ? KeyRange.prefix(typed).end() : ZERO);
        }
        if (end == null) {
            if (typed.length == 0) {
                throw Failure.usage("the key is empty")
                        .withNext("for all keys, add --prefix --force");
            }
            return KeyRange.of(typed);
        }
        byte[] after = end.getBytes(StandardCharsets.UTF_8);
        if (Arrays.compareUnsigned(first, after) >= 0) {
            throw Failure.usage("END '" + end + "' does not come after KEY '" + key + "'")
                    .withNext("give a later END, or use --prefix or --from-key");
        }
        return new KeyRange(first, after);
    }

    /** Returns the prefix that a single key looks like, or null. */
    @Nullable
    String intendedPrefix() {
        return range().isSingle() ? TypedKey.equivalentPrefix(key) : null;
    }

    /** Describes a range in the terms in which it is typed. */
    static String text(KeyRange range) {
        String first = "'" + Text.printable(range.key()) + "'";
        if (range.isSingle()) {
            return "the key " + first;
        }
        if (Arrays.equals(range.end(), ZERO)) {
            return Arrays.equals(range.key(), ZERO) ? "all keys" : "the keys from " + first + " on";
        }
        return Arrays.equals(range.end(), KeyRange.prefix(range.key()).end())
                ? "the prefix " + first
                : "the keys from " + first + " to before '" + Text.printable(range.end()) + "'";
    }
}
