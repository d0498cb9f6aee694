/**
 * {@code raftctl playground}: runs a cluster of raftd processes on this machine and injects faults
 * into it. The drill and benchmark commands also start their clusters through this package.
 *
 * <pre>
 *   DIR/playground.properties   the nodes' ports; marks the directory as a playground
 *   DIR/lock                    locked while a command starts or stops nodes
 *   DIR/running                 created by "up", deleted by "down"
 *   DIR/n1/data                 the node's data directory
 *   DIR/n1/raftd.log            the node's output, rotated to raftd.log.1
 *   DIR/n1/ready                created by the node when it is ready
 * </pre>
 *
 * <p>There are no pid files that could go stale. A node's process is found by the data directory on
 * its command line. Each node runs in its own Unix session. If a foreground raftctl is killed,
 * {@link io.raftctl.lab.playground.NodeReaper} stops the playground's nodes.
 */
@NullMarked
package io.raftctl.lab.playground;

import org.jspecify.annotations.NullMarked;
