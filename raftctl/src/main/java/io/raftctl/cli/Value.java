package io.raftctl.cli;

import java.util.function.Supplier;

/** An {@link Option} that always has a value, because it is required or has a default. */
public final class Value<T> {
    private final Supplier<T> source;

    Value(Supplier<T> source) {
        this.source = source;
    }

    public T get() {
        return source.get();
    }
}
