/** Builds the text that people read: escaping, numbers, lists and spelling suggestions. */
@NullMarked
package io.raftd.text;

import org.jspecify.annotations.NullMarked;
