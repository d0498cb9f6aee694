/** Implements {@code raftctl import etcd} and {@code raftctl export etcd}. */
@NullMarked
package io.raftctl.backup.etcd;

import org.jspecify.annotations.NullMarked;
