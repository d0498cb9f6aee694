/** {@code raftctl context}: lists, selects and shows named clusters. */
@NullMarked
package io.raftctl.context;

import org.jspecify.annotations.NullMarked;
