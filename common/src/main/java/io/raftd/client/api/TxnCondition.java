package io.raftd.client.api;

import io.raftd.protocol.wire.Txn;

/**
 * A condition that a transaction checks. It compares one property of the selected keys with an
 * operand, and holds if the comparison is true for every selected key.
 *
 * <p>If none of the selected keys exists, the version, the revisions and the lease id count as 0. A
 * comparison of the value is then always false.
 */
public final class TxnCondition {
    final Txn.Compare wire;
    private final String text;

    /** How a key's property relates to the given operand. */
    public enum Is {
        EQUAL,
        NOT_EQUAL,
        LESS,
        GREATER
    }

    private TxnCondition(Keys keys, Txn.Compare.Target target, Is is, long number, Bytes value) {
        wire = Txn.Compare.newBuilder()
                .setKeys(keys.wire)
                .setTarget(target)
                .setRelation(Txn.Compare.Relation.valueOf(is.name()))
                .setNumber(number)
                .setValue(value.wire)
                .build();
        text = keys + ": " + target + " " + is;
    }

    /** Holds if the key does not exist. */
    public static TxnCondition absent(String key) {
        return version(Keys.of(key), Is.EQUAL, 0);
    }

    /** Holds if the key exists. */
    public static TxnCondition exists(String key) {
        return version(Keys.of(key), Is.GREATER, 0);
    }

    /** Holds if the key has not changed since the item was read. */
    public static TxnCondition unchanged(KeyItem item) {
        return modRevision(Keys.of(item.key()), Is.EQUAL, item.modRevision());
    }

    /** Holds if the key has this value. */
    public static TxnCondition value(String key, String value) {
        return value(Keys.of(key), Is.EQUAL, Bytes.of(value));
    }

    /** Compares {@link KeyItem#value}. */
    public static TxnCondition value(Keys keys, Is is, Bytes value) {
        return new TxnCondition(keys, Txn.Compare.Target.VALUE, is, 0, value);
    }

    /** Compares {@link KeyItem#version}. */
    public static TxnCondition version(Keys keys, Is is, long version) {
        return new TxnCondition(keys, Txn.Compare.Target.VERSION, is, version, Bytes.EMPTY);
    }

    /** Compares {@link KeyItem#createRevision}. */
    public static TxnCondition createRevision(Keys keys, Is is, long revision) {
        return new TxnCondition(
                keys, Txn.Compare.Target.CREATE_REVISION, is, revision, Bytes.EMPTY);
    }

    /** Compares {@link KeyItem#modRevision}. */
    public static TxnCondition modRevision(Keys keys, Is is, long revision) {
        return new TxnCondition(keys, Txn.Compare.Target.MOD_REVISION, is, revision, Bytes.EMPTY);
    }

    /** Compares {@link KeyItem#lease}. */
    public static TxnCondition lease(Keys keys, Is is, long lease) {
        return new TxnCondition(keys, Txn.Compare.Target.LEASE, is, lease, Bytes.EMPTY);
    }

    @Override
    public String toString() {
        return text + " "
                + (wire.getTarget() == Txn.Compare.Target.VALUE
                        ? wire.getValue().toStringUtf8()
                        : Long.toString(wire.getNumber()));
    }
}
