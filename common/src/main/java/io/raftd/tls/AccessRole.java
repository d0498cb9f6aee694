package io.raftd.tls;

import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.Locale;

/**
 * The role of a client, which determines what the client may do. Each role includes the rights of
 * the roles that are listed before it.
 */
public enum AccessRole {
    /** May read status, health and events, but no keys. */
    MONITOR,
    /** May also read keys and save snapshots. */
    READER,
    /** May also write and delete keys. */
    WRITER,
    /** May do everything. */
    ADMIN;

    /** Parses the name of a role. Throws InvalidInputException if the name is unknown. */
    public static AccessRole parse(String text) {
        for (AccessRole role : values()) {
            if (role.name().equalsIgnoreCase(text.strip())) {
                return role;
            }
        }
        throw new InvalidInputException(
                "'" + text + "' is not a valid role", Phrases.or(List.of(values())));
    }

    public boolean includes(AccessRole other) {
        return compareTo(other) >= 0;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
