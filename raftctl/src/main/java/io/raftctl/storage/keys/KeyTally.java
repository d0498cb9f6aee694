package io.raftctl.storage.keys;

import com.google.protobuf.ByteString;

import io.raftctl.cli.output.Text;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;

/** Counts the keys of one category, and remembers the first ones so that messages can name them. */
public final class KeyTally {
    private static final int MAX_SHOWN = 3;

    private final int remembered;
    private final List<ByteString> first = new ArrayList<>();
    private long count;

    /** Remembers one key. */
    public KeyTally() {
        this(1);
    }

    public KeyTally(int remembered) {
        this.remembered = remembered;
    }

    public static String quote(ByteString key) {
        return "'" + Text.start(Text.printable(key.toByteArray())) + "'";
    }

    public void add(KeyValue item) {
        add(item.getKey());
    }

    public void add(ByteString key) {
        if (count++ < remembered) {
            first.add(key);
        }
    }

    public long count() {
        return count;
    }

    public List<ByteString> first() {
        return List.copyOf(first);
    }

    /** Returns a phrase such as "3 keys ('a' and 2 more)". */
    @Override
    public String toString() {
        List<String> names = new ArrayList<>(
                first.stream().limit(MAX_SHOWN).map(KeyTally::quote).toList());
        if (count > names.size()) {
            names.add(count - names.size() + " more");
        }
        return count == 0
                ? "0 keys"
                : Phrases.count(count, "key") + " (" + Phrases.and(names) + ")";
    }
}
