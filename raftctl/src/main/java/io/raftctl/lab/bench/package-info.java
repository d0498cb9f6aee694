/**
 * The {@code raftctl bench} commands. They measure throughput, latency, failover, memory and
 * start-up time, and verify the values that they write.
 */
@NullMarked
package io.raftctl.lab.bench;

import org.jspecify.annotations.NullMarked;
