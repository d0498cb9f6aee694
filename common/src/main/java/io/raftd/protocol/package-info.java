/**
 * The client wire format: frames, their limits, and the codes, names and addresses that frames
 * carry.
 *
 * <pre>
 *   offset  bytes  field of a frame (big-endian)
 *        0      2  magic d2af: no TLS record or HTTP request starts with d2
 *        2      1  version, 1
 *        3      1  kind, see {@link io.raftd.protocol.FrameKind}
 *        4      4  length of the header
 *        8      4  length of the body
 *       12      8  request id, chosen by the client and repeated in the response; otherwise 0
 *       20         header: one message of client.proto (or, between nodes, of peer.proto)
 *                  body: raw bytes, a value or log records
 * </pre>
 *
 * A connection starts with HELLO. The node answers with WELCOME, or sends REFUSED and closes the
 * connection. A client then sends REQUESTs and receives one RESPONSE for each, in any order. It
 * also receives a new WELCOME when the members change. Nodes send each other one-way MESSAGE or
 * BOOTSTRAP frames. A receiver checks both lengths against {@link io.raftd.protocol.FrameLimits}
 * before it allocates memory.
 */
@NullMarked
package io.raftd.protocol;

import org.jspecify.annotations.NullMarked;
