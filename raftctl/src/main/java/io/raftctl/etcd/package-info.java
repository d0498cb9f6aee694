/** Implements {@code raftctl import etcd}, which copies the keys of a running etcd. */
@NullMarked
package io.raftctl.etcd;

import org.jspecify.annotations.NullMarked;
