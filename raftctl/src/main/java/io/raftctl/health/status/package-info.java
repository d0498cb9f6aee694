/** The commands {@code status}, {@code health} and {@code wait}. */
@NullMarked
package io.raftctl.health.status;

import org.jspecify.annotations.NullMarked;
