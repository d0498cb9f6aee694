/** The verbs {@code status}, {@code health} and {@code wait}, and the probe of all nodes. */
@NullMarked
package io.raftctl.cluster;

import org.jspecify.annotations.NullMarked;
