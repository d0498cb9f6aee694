package io.raftd.client;

import io.raftd.protocol.Endpoint;

/** The next action that a {@link RequestDriver} wants the client to take for a request. */
sealed interface RequestStep {
    /** Open a connection. The result is recorded in the routing table. */
    record Dial(Endpoint to) implements RequestStep {}

    /** Replace the open connection with a new one, unless other requests are using it. */
    record Redial(Endpoint to) implements RequestStep {}

    /** Send the request over the open connection. */
    record Send(Endpoint to) implements RequestStep {}

    /** Start a new session, because the current session has expired. */
    record Renew() implements RequestStep {}

    /** Wait for an event, or until this time in ns. */
    record Wait(long until) implements RequestStep {}

    /** Finish the request. */
    record End() implements RequestStep {}
}
