package io.raftd.benchmarks;

import java.time.Duration;

/** How often to measure, for how long to warm a new cluster up, and for how long to measure. */
record Pace(int rounds, Duration warmup, Duration measured) {}
