/**
 * The HTTP/2 and gRPC code that both servers and clients need. This package also has a small gRPC
 * client.
 */
@NullMarked
package io.raftd.etcd.grpc;

import org.jspecify.annotations.NullMarked;
