/**
 * Implements {@code raftctl import etcd}, which copies the keys of a running etcd cluster to raftd.
 */
@NullMarked
package io.raftctl.etcd;

import org.jspecify.annotations.NullMarked;
