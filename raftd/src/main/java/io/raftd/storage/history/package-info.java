/** The files of the history of changes. {@code io.raftd.kv.history} defines what is in them. */
@NullMarked
package io.raftd.storage.history;

import org.jspecify.annotations.NullMarked;
