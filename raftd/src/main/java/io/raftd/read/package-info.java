/**
 * Reads of any size, for all protocols. A read takes views of the store, which later writes do not
 * change, and walks them a slice at a time. It needs no memory for its whole result.
 *
 * <p>The answer to a transaction is put together here too, from its outcome and from views of the
 * revisions before and after it. Any node that has applied the transaction can do that.
 */
@NullMarked
package io.raftd.read;

import org.jspecify.annotations.NullMarked;
