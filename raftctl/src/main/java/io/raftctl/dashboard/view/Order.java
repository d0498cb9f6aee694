package io.raftctl.dashboard.view;

import java.util.Comparator;
import java.util.function.ToDoubleFunction;

/** An order of a table's rows, with the name by which the dashboard announces it. */
record Order<T>(String name, Comparator<T> comparator) {
    static <T> Order<T> descending(String name, ToDoubleFunction<T> value) {
        return new Order<>(name, Comparator.comparingDouble(value).reversed());
    }
}
