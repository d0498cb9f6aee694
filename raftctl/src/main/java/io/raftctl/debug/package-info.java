/** {@code raftctl debug}: collects a support bundle, which holds no keys, values or secrets. */
@NullMarked
package io.raftctl.debug;

import org.jspecify.annotations.NullMarked;
