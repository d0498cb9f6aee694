package io.raftd.client;

import io.raftd.protocol.Endpoint;

/** What a {@link RequestDriver} wants done next. */
sealed interface RequestStep {
    /** Open a connection; the route hears how that went. */
    record Dial(Endpoint to) implements RequestStep {}

    /** Send the request over the open connection. */
    record Send(Endpoint to) implements RequestStep {}

    /** Go on with a new session, for the node has forgotten this one. */
    record Renew() implements RequestStep {}

    /** Nothing to do before this time in ns, unless something happens. */
    record Wait(long until) implements RequestStep {}

    /** It is over. */
    record End() implements RequestStep {}
}
