/** The rules for keys that clients and nodes share: ranges of keys, and the keys of locks. */
@NullMarked
package io.raftd.keys;

import org.jspecify.annotations.NullMarked;
