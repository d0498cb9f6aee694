package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.NodeView;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Who reads the findings. That changes their wording and their advice, but never what is found.
 *
 * @param inDetail whether to use the longer wording of {@code doctor}
 * @param hasKeys whether the advice may tell the user to press a key of the dashboard
 * @param silentMs gives the milliseconds since a node last answered, or null if that is unknown
 */
record Audience(boolean inDetail, boolean hasKeys, Function<NodeView, @Nullable Long> silentMs) {}
