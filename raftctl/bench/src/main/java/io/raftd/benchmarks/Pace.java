package io.raftd.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** How often to measure, for how long to warm a new cluster up, and for how long to measure. */
record Pace(int rounds, Duration warmup, Duration measured) {
    /** Returns the list from another start. The starts of the rounds are spread evenly. */
    <T> List<T> rotated(List<T> list, int round) {
        List<T> order = new ArrayList<>(list);
        Collections.rotate(order, -round * Math.max(1, list.size() / rounds));
        return order;
    }
}
