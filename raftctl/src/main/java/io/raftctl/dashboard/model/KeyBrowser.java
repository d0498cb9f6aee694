package io.raftctl.dashboard.model;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the operator stands in the tree of keys, and what has been read of it. */
public final class KeyBrowser {
    private final @Nullable KeyReader reader;
    private final Deque<KeyReader.Listed> above = new ArrayDeque<>();
    private ByteString prefix;
    private KeyReader.@Nullable Listed listed;
    private boolean listing;
    private KeyReader.@Nullable Read read;

    /** Without a reader, as in a replay, there are no keys. */
    public KeyBrowser(@Nullable KeyReader reader) {
        this.reader = reader;
        prefix = reader == null ? ByteString.EMPTY : reader.root();
        listed = reader == null
                ? new KeyReader.Listed(prefix, List.of(), "recordings do not include keys")
                : null;
    }

    /** Reads the branches, unless they are known or asked for. */
    public void visit() {
        if (!listing && (listed == null || listed.error() != null)) {
            reload();
        }
    }

    public void reload() {
        if (reader != null) {
            listing = true;
            reader.list(prefix);
            if (read != null) {
                reader.read(read.key());
            }
        }
    }

    public void enter(ByteString branch) {
        if (listed != null) {
            above.push(listed);
            prefix = prefix.concat(branch);
            listed = null;
            read = null;
            reload();
        }
    }

    /** Goes back to the branch above, if there is one. */
    public void leave() {
        if (!above.isEmpty()) {
            listed = above.pop();
            prefix = listed.prefix();
            listing = false;
            read = null;
        }
    }

    /** Asks for the value of a key below the prefix. */
    public void open(ByteString name) {
        if (reader != null) {
            read = new KeyReader.Read(prefix.concat(name), null, null);
            reader.read(read.key());
        }
    }

    public void take(KeyReader.Listed answer) {
        if (listing && answer.prefix().equals(prefix)) {
            listed = answer;
            listing = false;
        }
    }

    public void take(KeyReader.Read answer) {
        if (read != null && answer.key().equals(read.key())) {
            read = answer;
        }
    }

    public ByteString prefix() {
        return prefix;
    }

    public boolean isListing() {
        return listing;
    }

    /** Returns null until the first answer for this prefix. */
    public KeyReader.@Nullable Listed listed() {
        return listed;
    }

    /** Returns the key below the prefix if it is the one that was opened, or else null. */
    public KeyReader.@Nullable Read opened(ByteString name) {
        return read != null && read.key().equals(prefix.concat(name)) ? read : null;
    }
}
