/**
 * The interface between the services of etcd's API and the protocols that carry them: gRPC and JSON
 * over HTTP. An {@link io.raftd.etcd.rpc.RpcApi} lists the methods and creates one service for each
 * connection. Every method in this package runs on the event loop.
 */
@NullMarked
package io.raftd.etcd.rpc;

import org.jspecify.annotations.NullMarked;
