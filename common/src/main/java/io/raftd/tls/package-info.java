/**
 * Certificates and TLS, shared by nodes and clients. This package reads, issues and verifies
 * certificates. The JDK does all cryptography.
 */
@NullMarked
package io.raftd.tls;

import org.jspecify.annotations.NullMarked;
