package io.raftd.client.api;

import io.raftd.protocol.wire.KeyValue;

/**
 * A key as read from the cluster, with its value and its metadata.
 *
 * @param createRevision the revision that created the key
 * @param modRevision the revision of the key's last change
 * @param version the number of puts since the key was created
 * @param lease the id of the key's lease, or 0 if the key does not expire
 */
public record KeyItem(
        Bytes key, Bytes value, long createRevision, long modRevision, long version, long lease) {
    static KeyItem of(KeyValue wire) {
        return new KeyItem(
                new Bytes(wire.getKey()),
                new Bytes(wire.getValue()),
                wire.getCreateRevision(),
                wire.getModRevision(),
                wire.getVersion(),
                wire.getLease());
    }
}
