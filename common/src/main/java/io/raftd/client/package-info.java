/**
 * The low-level clients of a raftd cluster, which send and receive protobuf messages. Applications
 * use {@link io.raftd.client.api}, which is built on this package. The three clients here use the
 * same layers:
 *
 * <pre>
 *   ClusterClient (blocking)   AsyncClient (futures)   LoadClient (for benchmarks)
 *                        \            |            /
 *   ClientEngine      one selector and one lock; a waiting caller polls for all callers
 *   RequestPipeline   the requests in flight, their session and their connections
 *   NodeConnection    handshake and frames
 *   ByteStream        bytes: TlsStream over RoutedStream, which picks TcpStream or RelayStream
 * </pre>
 *
 * <p>Each request has a {@code RequestDriver}, which decides where the request goes and when the
 * request is finished. A driver may accept many answers. There are four drivers:
 * {@code RetryingRequest} looks for a node that can serve the request, {@code Broadcast} asks every
 * node, {@code ChangeFeed} receives a stream of changes, and {@code PinnedConnection} keeps a
 * benchmark's requests on one connection. They all read the members and the leader from the
 * {@code RoutingTable}. {@code RequestOutcome} decides whether a retry is safe.
 *
 * <p>One endpoint is enough to find the cluster. A node greets each client with a WELCOME frame,
 * which lists the members and the leader. The node sends a new WELCOME when the members change. A
 * member that this machine cannot reach is reached through another member. The layers above
 * {@code ByteStream} do not notice the difference.
 *
 * <p>A write carries a session and a sequence number, so it takes effect at most once, even if it
 * is resent. The client retries an unanswered write until the timeout, and then reports
 * UNKNOWN_OUTCOME. Any other error means that the write has not taken effect and never will.
 */
@NullMarked
package io.raftd.client;

import org.jspecify.annotations.NullMarked;
