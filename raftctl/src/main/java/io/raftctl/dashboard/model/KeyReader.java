package io.raftctl.dashboard.model;

import com.google.protobuf.ByteString;
import io.raftctl.keys.kv.Branch;
import io.raftctl.keys.kv.KeyStory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads keys when the operator asks. The answers come later, as events that no recording has. */
public interface KeyReader {
    /** Returns the prefix to which the operator is confined, which may be empty. */
    ByteString root();

    void list(ByteString prefix);

    void read(ByteString key);

    /** The branches below a prefix, the largest first, or why they are unknown. */
    record Listed(
            ByteString prefix,
            List<Branch> branches,
            @Nullable String error) {}

    /** A key, or why it cannot be read. */
    record Read(
            ByteString key,
            @Nullable KeyStory story,
            @Nullable String error) {}
}
