/**
 * Tests clusters of real raftd processes under faults. The network delays, resets and stalls
 * connections. Processes are killed and paused. Disks fail, fill up and lose power. Real clients
 * record their operations throughout, and {@link io.raftd.history} checks them for linearizability.
 */
@NullMarked
package io.raftd.cluster;

import org.jspecify.annotations.NullMarked;
