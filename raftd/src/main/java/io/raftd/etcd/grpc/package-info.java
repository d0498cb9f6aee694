/** gRPC's messages, statuses and timeouts, as both a server and a client need them. */
@NullMarked
package io.raftd.etcd.grpc;

import org.jspecify.annotations.NullMarked;
