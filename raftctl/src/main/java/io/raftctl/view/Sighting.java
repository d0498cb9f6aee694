package io.raftctl.view;

import io.raftd.client.Contact;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;

import org.jspecify.annotations.Nullable;

/**
 * The result of sending a status request to one address: either a node's status or an error.
 *
 * @param clockOffsetMs the node's clock minus the local clock, or null if there is no status
 * @param advice the parts of {@code error}, or {@link Advice#NONE} if there is none
 */
public record Sighting(
        String address,
        @Nullable Status status,
        @Nullable String error,
        @Nullable Long clockOffsetMs,
        Contact contact,
        Advice advice) {

    public static Sighting answered(String address, Status status, long clockOffsetMs) {
        return new Sighting(address, status, null, clockOffsetMs, Contact.DIRECT, Advice.NONE);
    }

    public static Sighting of(String address, Advice error) {
        return new Sighting(address, null, error.toString(), null, Contact.FAILED, error);
    }

    public Sighting with(Contact how) {
        return new Sighting(address, status, error, clockOffsetMs, how, advice);
    }

    public Sighting withoutClockOffset() {
        return new Sighting(address, status, error, null, contact, advice);
    }

    public Sighting withStatus(Status newer) {
        return new Sighting(address, newer, null, clockOffsetMs, contact, Advice.NONE);
    }
}
