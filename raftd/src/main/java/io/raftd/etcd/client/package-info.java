/**
 * A small gRPC client for {@code raftctl import etcd} and the tests. The daemon does not use it.
 */
@NullMarked
package io.raftd.etcd.client;

import org.jspecify.annotations.NullMarked;
