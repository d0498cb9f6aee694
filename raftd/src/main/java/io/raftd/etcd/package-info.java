/**
 * Serves etcd's v3 API by translating its calls to requests in raftd's own protocol.
 * {@link io.raftd.etcd.EtcdApi} lists the methods. The behaviour is that of etcd 3.5.30, including
 * the texts of errors. Only the daemon's root package depends on this package. All code in this
 * package runs on the event loop.
 */
@NullMarked
package io.raftd.etcd;

import org.jspecify.annotations.NullMarked;
