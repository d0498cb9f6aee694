/**
 * What is wrong with a cluster, and what to do about it. Nothing here does I/O.
 *
 * <pre>
 *   Finding      one problem; FindingCode is the table of all kinds
 *   Findings     those that a single poll shows; doctor adds more
 *   Cause        a finding together with those that it explains
 * </pre>
 *
 * {@code status}, {@code health}, {@code wait}, {@code doctor} and the dashboard only select and
 * print. To add a kind of problem, give it a row in {@link io.raftctl.diagnosis.FindingCode}.
 */
@NullMarked
package io.raftctl.diagnosis;

import org.jspecify.annotations.NullMarked;
