package io.raftd.accounts;

import io.raftd.keys.KeyRange;

import java.util.Arrays;
import java.util.Comparator;

/** A role's right to a range of keys. */
public record Permission(Type type, KeyRange keys) {
    /** By range alone, because a role has one permission for each. */
    public static final Comparator<Permission> ORDER = (a, b) -> {
        int byKey = Arrays.compareUnsigned(a.keys.key(), b.keys.key());
        return byKey != 0 ? byKey : Arrays.compareUnsigned(a.keys.end(), b.keys.end());
    };

    /** The order is part of the stored format. */
    public enum Type {
        READ,
        WRITE,
        READWRITE
    }

    /** Returns whether the range has a first key. Only then can the permission be granted. */
    public boolean isValid() {
        return keys.key().length > 0 && keys.contains(keys.key());
    }
}
