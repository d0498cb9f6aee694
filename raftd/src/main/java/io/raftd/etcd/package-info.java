/**
 * Serves etcd's v3 API by translating its calls to native requests. {@link io.raftd.etcd.EtcdApi}
 * lists the methods. The behaviour is that of etcd 3.5.16, including the texts of errors. Only the
 * daemon's root package knows this package, and all of its code runs on the event loop.
 */
@NullMarked
package io.raftd.etcd;

import org.jspecify.annotations.NullMarked;
