/** The test that a heavy client cannot take the cluster from a modest one. */
@NullMarked
package io.raftctl.load;

import org.jspecify.annotations.NullMarked;
