package io.raftd.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares records by the contents of their byte arrays. AssertJ's recursive comparison is too slow
 * for millions of values.
 */
public final class RecordContents {
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private RecordContents() {}

    static void assertSame(Object actual, Object expected) {
        assertThat(of(actual)).isEqualTo(of(expected));
    }

    /**
     * Converts a value to nested lists, whose {@code equals} and {@code toString} cover all
     * contents.
     */
    public static Object of(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return new String(bytes, ISO_8859_1);
        }
        if (value instanceof List<?> list) {
            return list.stream().map(RecordContents::of).toList();
        }
        if (!(value instanceof Record)) {
            return value == null ? Optional.empty() : value;
        }
        List<Object> parts = new ArrayList<>(List.of(value.getClass().getSimpleName()));
        try {
            for (RecordComponent component : COMPONENTS.get(value.getClass())) {
                parts.add(of(component.getAccessor().invoke(value)));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot read " + value, e);
        }
        return parts;
    }
}
