/** The {@code raftctl kv} verbs, which read and write keys. */
@NullMarked
package io.raftctl.keys.kv;

import org.jspecify.annotations.NullMarked;
