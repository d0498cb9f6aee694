/**
 * {@code raftctl doctor}: diagnoses a running cluster without changing it.
 *
 * <p>{@link io.raftctl.health.doctor.FactCollector} polls the nodes and reads their event journals.
 * The command prints all that the {@link io.raftctl.cluster.diagnosis.Assessment} finds in the
 * result, and judges nothing itself.
 */
@NullMarked
package io.raftctl.health.doctor;

import org.jspecify.annotations.NullMarked;
