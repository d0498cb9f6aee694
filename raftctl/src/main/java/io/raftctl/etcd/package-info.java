/** Implements {@code raftctl import etcd} and {@code raftctl export etcd}. */
@NullMarked
package io.raftctl.etcd;

import org.jspecify.annotations.NullMarked;
