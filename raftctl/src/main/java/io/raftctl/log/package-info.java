/** {@code raftctl log}: shows, verifies, compares, repairs and rebuilds the logs of nodes. */
@NullMarked
package io.raftctl.log;

import org.jspecify.annotations.NullMarked;
