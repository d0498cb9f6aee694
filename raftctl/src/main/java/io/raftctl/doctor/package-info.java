/**
 * {@code raftctl doctor}: diagnoses a running cluster without changing it.
 *
 * <p>{@link io.raftctl.doctor.FactCollector} polls every node at least twice and reads the event
 * journals. Each {@link io.raftctl.doctor.DoctorCheck} is a pure function from these facts to
 * findings. {@link io.raftctl.doctor.Diagnosis} combines the findings into a verdict.
 *
 * <p>To add a check, implement {@code DoctorCheck} and list the class in {@code DoctorCheck.ALL}.
 */
@NullMarked
package io.raftctl.doctor;

import org.jspecify.annotations.NullMarked;
