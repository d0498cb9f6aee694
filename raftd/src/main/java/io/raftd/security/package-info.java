/**
 * Decides who may connect to a node, and records what clients and peers do. This package holds the
 * node's certificate, verifies the certificates of clients and peers, and keeps the audit trail.
 *
 * <p>Handshake cryptography and file reads run on their own threads, so that they cannot delay the
 * Raft loop.
 */
@NullMarked
package io.raftd.security;

import org.jspecify.annotations.NullMarked;
