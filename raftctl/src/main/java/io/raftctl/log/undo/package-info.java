/**
 * {@code raftctl undo}. The log says which entries are the {@link io.raftctl.log.undo.Mistake}. The
 * history or a replay supplies all {@link io.raftctl.log.undo.Changes} since then, from which the
 * {@link io.raftctl.log.undo.UndoPlan} derives a {@link io.raftctl.log.undo.Reversal} for each key.
 */
@NullMarked
package io.raftctl.log.undo;

import org.jspecify.annotations.NullMarked;
