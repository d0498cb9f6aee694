/**
 * The benchmarks behind the published figures. {@link io.raftd.benchmarks.Main} runs their parts:
 * {@link io.raftd.benchmarks.Comparison} measures each {@link io.raftd.benchmarks.Subject} in turn,
 * and {@link io.raftd.benchmarks.Scaling} measures raftd at several sizes.
 */
package io.raftd.benchmarks;
