package io.raftctl.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.output.Text;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;

/**
 * Counts the keys of one category during an import from etcd, such as the keys that differ between
 * etcd and raftd. Remembers the first key, so that a message can show it as an example.
 */
final class KeyTally {
    private long count;
    private ByteString first = ByteString.EMPTY;

    static String quote(ByteString key) {
        return "'" + Text.start(Text.printable(key.toByteArray())) + "'";
    }

    void add(KeyValue item) {
        if (count++ == 0) {
            first = item.getKey();
        }
    }

    long count() {
        return count;
    }

    /** Returns a phrase such as "3 keys ('a' and 2 more)". */
    @Override
    public String toString() {
        return count == 0
                ? "0 keys"
                : Phrases.count(count, "key") + " (" + quote(first)
                        + (count > 1 ? " and " + (count - 1) + " more)" : ")");
    }
}
