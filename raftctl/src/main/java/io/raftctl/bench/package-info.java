/** Measuring a cluster under load. */
@NullMarked
package io.raftctl.bench;

import org.jspecify.annotations.NullMarked;
