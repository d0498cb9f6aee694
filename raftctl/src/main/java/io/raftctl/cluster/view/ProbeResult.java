package io.raftctl.cluster.view;

import io.raftd.client.Contact;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;

import org.jspecify.annotations.Nullable;

/**
 * The result of sending a status request to one address: either a node's status or an error.
 *
 * @param clock the offset of the node's clock, or null if it is unknown
 * @param advice the parts of {@code error}, or {@link Advice#NONE} if there is none
 */
public record ProbeResult(
        String address,
        @Nullable Status status,
        @Nullable String error,
        @Nullable ClockOffset clock,
        Contact contact,
        Advice advice) {

    public static ProbeResult answered(String address, Status status, ClockOffset clock) {
        return new ProbeResult(address, status, null, clock, Contact.DIRECT, Advice.NONE);
    }

    public static ProbeResult of(String address, Advice error) {
        return new ProbeResult(address, null, error.toString(), null, Contact.FAILED, error);
    }

    public ProbeResult with(Contact how) {
        return new ProbeResult(address, status, error, clock, how, advice);
    }

    public ProbeResult withoutClockOffset() {
        return new ProbeResult(address, status, error, null, contact, advice);
    }

    public ProbeResult withStatus(Status newer) {
        return new ProbeResult(address, newer, null, clock, contact, Advice.NONE);
    }
}
