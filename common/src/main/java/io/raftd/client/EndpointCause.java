package io.raftd.client;

import io.raftd.protocol.Endpoint;

/** An endpoint and a short explanation of why it did not serve a request. */
public record EndpointCause(Endpoint endpoint, String cause) {}
