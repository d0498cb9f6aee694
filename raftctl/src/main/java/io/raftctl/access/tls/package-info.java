/** {@code raftctl tls}: issues, renews and shows the certificates of a cluster. */
@NullMarked
package io.raftctl.access.tls;

import org.jspecify.annotations.NullMarked;
