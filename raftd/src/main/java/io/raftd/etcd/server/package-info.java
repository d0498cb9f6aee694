/**
 * Serves an {@link io.raftd.etcd.rpc.RpcApi} as gRPC over HTTP/2, and as JSON over HTTP/1. The
 * protocols share the life cycle of a call ({@code IncomingCall}) and the node's memory limits
 * ({@code CallBudget}). Everything runs on the event loop.
 */
@NullMarked
package io.raftd.etcd.server;

import org.jspecify.annotations.NullMarked;
