/**
 * {@code raftctl doctor}: diagnoses a running cluster without changing it.
 *
 * <p>It shows all findings of the {@link io.raftctl.diagnosis.Assessment}, and adds those that need
 * more than one status. {@link io.raftctl.doctor.FactCollector} polls every node at least twice,
 * reads the event journals and measures the clocks. Each {@link io.raftctl.doctor.DoctorCheck} is a
 * pure function from these facts to findings, and {@link io.raftctl.doctor.Diagnosis} joins the
 * lists.
 */
@NullMarked
package io.raftctl.doctor;

import org.jspecify.annotations.NullMarked;
