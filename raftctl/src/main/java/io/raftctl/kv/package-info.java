/** Reading and writing keys. */
@NullMarked
package io.raftctl.kv;

import org.jspecify.annotations.NullMarked;
