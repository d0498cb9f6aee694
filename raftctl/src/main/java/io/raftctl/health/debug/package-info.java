/**
 * {@code raftctl debug}: collects a support bundle, which is an archive of diagnostic data about a
 * cluster. The bundle holds no keys, values or secrets.
 */
@NullMarked
package io.raftctl.health.debug;

import org.jspecify.annotations.NullMarked;
