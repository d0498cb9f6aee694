/**
 * The node's networking, built on Netty: one listening port and the outgoing links to other nodes.
 * The first frame of each connection states its purpose. All code here runs on the node's event
 * loop.
 *
 * <pre>
 *   accepted:  FrameDecoder | FrameEncoder | Handshake -> the server's handler  (client)
 *                                                      -> InboundPeer -> Inbox  (peer, bootstrap)
 *                                                      -> RejectHandler         (refused, closed)
 *   outgoing:  FrameDecoder | FrameEncoder | OutboundPeer <- PeerLink <- PeerLinks <- the node
 * </pre>
 *
 * If fault injection is enabled, {@link io.raftd.transport.LinkFaults} adds a handler before
 * InboundPeer and OutboundPeer. Client connections are not affected.
 *
 * <p>PeerLinks with its parts, PeerLink and InboundLink hold the rules. They reach the machine only
 * through a Dialer, so the simulator runs them too.
 *
 * <p>An accepted connection starts with a ProtocolDetector, which removes itself once the other
 * side is authenticated. With TLS, Netty's SslHandler comes first in both pipelines.
 *
 * <p>A node sends Raft messages on its outgoing connections and receives them on accepted
 * connections. A message reaches the Raft core only after full validation. Its numeric fields must
 * be in range. Each entry must have a valid checksum, be at the expected position and be chained to
 * the previous entry. The node closes the connection if a message is invalid.
 *
 * <p>A failed connection attempt is retried with a backoff of up to one election timeout. The
 * backoff ends early if the peer connects to this node. So as soon as one node reaches another, the
 * two are connected in both directions. Because peers connect back immediately, a node starts
 * listening before it connects to them.
 */
@NullMarked
package io.raftd.transport;

import org.jspecify.annotations.NullMarked;
