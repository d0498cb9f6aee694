/** The parts of HTTP/2 and gRPC that a server and a client share, and a small gRPC client. */
@NullMarked
package io.raftd.etcd.grpc;

import org.jspecify.annotations.NullMarked;
