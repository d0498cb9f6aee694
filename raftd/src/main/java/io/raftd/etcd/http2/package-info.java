/** One end of an HTTP/2 connection, with its streams and their buffers. */
@NullMarked
package io.raftd.etcd.http2;

import org.jspecify.annotations.NullMarked;
