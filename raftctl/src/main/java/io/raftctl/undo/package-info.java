/**
 * {@code raftctl undo}. The log says which entries are the {@link io.raftctl.undo.Mistake}. The
 * history or a replay supplies all {@link io.raftctl.undo.Changes} since then, from which the
 * {@link io.raftctl.undo.UndoPlan} derives a {@link io.raftctl.undo.Reversal} for each key.
 */
@NullMarked
package io.raftctl.undo;

import org.jspecify.annotations.NullMarked;
