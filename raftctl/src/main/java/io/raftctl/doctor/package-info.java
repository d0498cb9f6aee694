/**
 * {@code raftctl doctor}: {@link io.raftctl.doctor.FactCollector} asks every node, again after a
 * while, and reads their journals; what it gathered is an {@link io.raftctl.doctor.ClusterFacts},
 * over which each {@link io.raftctl.doctor.DoctorCheck} is a pure function; what they find makes a
 * {@link io.raftctl.doctor.Diagnosis}. A new check is a new class in its list.
 */
@NullMarked
package io.raftctl.doctor;

import org.jspecify.annotations.NullMarked;
