package io.raftd.client.view;

import io.raftd.client.Contact;
import io.raftd.protocol.wire.Status;

import org.jspecify.annotations.Nullable;

/**
 * The result of sending a status request to one address: either a node's status or an error.
 *
 * @param clockOffsetMs the node's clock minus the local clock, or null if there is no status
 */
public record Sighting(
        String address,
        @Nullable Status status,
        @Nullable String error,
        @Nullable Long clockOffsetMs,
        Contact contact) {
    /** Creates a sighting without details of the contact. */
    public Sighting(
            String address,
            @Nullable Status status,
            @Nullable String error,
            @Nullable Long clockOffsetMs) {
        this(
                address,
                status,
                error,
                clockOffsetMs,
                status == null ? Contact.FAILED : Contact.DIRECT);
    }

    public static Sighting answered(String address, Status status, long clockOffsetMs) {
        return new Sighting(address, status, null, clockOffsetMs);
    }

    public static Sighting failed(String address, String error) {
        return new Sighting(address, null, error, null);
    }

    public Sighting with(Contact how) {
        return new Sighting(address, status, error, clockOffsetMs, how);
    }

    public Sighting withoutClockOffset() {
        return new Sighting(address, status, error, null, contact);
    }

    public Sighting withStatus(Status newer) {
        return new Sighting(address, newer, null, clockOffsetMs, contact);
    }
}
