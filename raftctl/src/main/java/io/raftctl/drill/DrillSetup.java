package io.raftctl.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes the cluster that a drill needs.
 *
 * @param nodes the number of nodes, including joining nodes
 * @param options extra raftd options by node id
 * @param joiningNodes the ids of nodes that the drill itself starts and adds to the cluster
 */
record DrillSetup(int nodes, Map<String, List<String>> options, Set<String> joiningNodes) {}
