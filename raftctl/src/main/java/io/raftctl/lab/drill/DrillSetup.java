package io.raftctl.lab.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes the local cluster that a failure drill needs.
 *
 * @param nodes the number of nodes, including {@code joiningNodes}
 * @param options extra raftd options, keyed by node id
 * @param joiningNodes the ids of nodes that the drill itself starts and adds to the cluster
 */
record DrillSetup(int nodes, Map<String, List<String>> options, Set<String> joiningNodes) {}
