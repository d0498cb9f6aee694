package io.raftd.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.fixture.Releases;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.CommandResult;
import io.raftd.raft.model.Entry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A released node and a new one must agree on every result, event, digest and snapshot of a log.
 * Here the new store applies its entries in small slices, and now and then continues from its
 * snapshot.
 */
class ReleasedStoreTest {
    private static final int ENTRIES = 2500;
    private static final int SNAPSHOT_EVERY = 250;

    /** The fields of the results of the release. Later releases may add others. */
    private static final Set<String> FIELDS = Set.of(("revision existed value createRevision"
                    + " modRevision version failed deleted leases id ttlMs remainingMs keys summary"
                    + " results items count more nested key lease cause item previous")
            .split(" "));

    private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new HashMap<>();

    private interface Store {
        Object apply(Entry entry) throws Exception;

        long digest() throws Exception;

        long revision() throws Exception;

        byte[] snapshot() throws Exception;

        /** Returns the changes from a revision on, or from the oldest that a watch can start at. */
        List<?> events(long from) throws Exception;
    }

    /** The fingerprints are those of the first release of each level. */
    @ParameterizedTest
    @CsvSource({
        "2, 1, e24de9c72708c623",
        "2, 2, 7746b7f00cb40a90",
        "2, 3, 758752ebb7592fee",
        "3, 4, 4824fdd6d8383f3b",
        "3, 5, d9e6fed7f972ce00"
    })
    void agreesWithRecordedFingerprints(int level, long seed, String fingerprint) throws Exception {
        assertThat(fingerprint(transcript(level, seed, new NewStore()))).isEqualTo(fingerprint);
    }

    @Tag("upgrade")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void agreesWithReleasedClasses(int level) throws Exception {
        Path built = Releases.last();
        URL[] classes = {
            built.resolve("raftd/target/classes").toUri().toURL(),
            built.resolve("common/target/classes").toUri().toURL()
        };
        try (URLClassLoader released =
                new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            for (long seed : LongStream.rangeClosed(1, 12).toArray()) {
                List<String> expected = transcript(level, seed, new OldStore(released));
                List<String> actual = transcript(level, seed, new NewStore());
                for (int i = 0; i < expected.size(); i++) {
                    assertThat(actual.get(i)).as("seed %d", seed).isEqualTo(expected.get(i));
                }
            }
        }
    }

    /** Has events only from level 3 on, whose release is the first with a cursor for them. */
    private static List<String> transcript(int level, long seed, Store store) throws Exception {
        RandomLog log = new RandomLog(seed, level);
        List<String> lines = new ArrayList<>();
        for (int index = 1; index <= ENTRIES; index++) {
            long revision = store.revision();
            Object result = store.apply(log.next(revision));
            lines.add(index + ": " + describe(result) + ", digest " + store.digest());

            if (level >= 3) {
                long from = index % SNAPSHOT_EVERY == 0 ? 0 : revision + 1;
                String events = describe(store.events(from));
                lines.add(index + ": events from " + from + " "
                        + sha256(events.getBytes(ISO_8859_1)));
            }
            if (index % SNAPSHOT_EVERY == 0) {
                lines.add(index + ": snapshot " + sha256(store.snapshot()));
            }
        }
        return lines;
    }

    private static String describe(@Nullable Object value) throws ReflectiveOperationException {
        if (value instanceof byte[] bytes) {
            return new String(bytes, ISO_8859_1);
        }
        List<String> parts = new ArrayList<>();
        if (value instanceof List<?> list) {
            for (Object element : list) {
                parts.add(describe(element));
            }
            return parts.toString();
        }
        if (!(value instanceof Record)) {
            return String.valueOf(value);
        }
        for (RecordComponent field :
                COMPONENTS.computeIfAbsent(value.getClass(), Class::getRecordComponents)) {
            if (FIELDS.contains(field.getName())) {
                parts.add(describe(field.getAccessor().invoke(value)));
            }
        }
        return value.getClass().getSimpleName() + parts;
    }

    private static String fingerprint(List<String> lines) throws Exception {
        return sha256(String.join("\n", lines).getBytes(ISO_8859_1)).substring(0, 16);
    }

    private static String sha256(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static final class NewStore implements Store {
        private final Random random = new Random(1);
        private KeyValueStore store = new KeyValueStore();

        @Override
        public Object apply(Entry entry) {
            CommandResult result = null;
            while (result == null) {
                result =
                        store.apply(entry, new WorkBudget(1 + random.nextInt(20 * WorkBudget.KEY)));
            }
            return result;
        }

        @Override
        public long digest() {
            return store.digest();
        }

        @Override
        public long revision() {
            return store.reader().revision();
        }

        @Override
        public byte[] snapshot() throws IOException {
            byte[] bytes = TestLog.snapshot(store.view());
            // The snapshot of a trimmed history lacks the changes.
            if (random.nextBoolean() && bytes[0] != StateCodec.TRIMMED) {
                store = TestLog.readStore(new ByteArrayInputStream(bytes));
            }
            return bytes;
        }

        @Override
        public List<?> events(long from) {
            var reader = store.reader();
            long first = Math.max(from, reader.oldestRevision());
            return !reader.keepsHistory() || first > revision()
                    ? List.of()
                    : Contents.changes(reader, KeyRange.prefix(new byte[0]), first);
        }
    }

    private static final class OldStore implements Store {
        private final Object store;
        private final Object totals;
        private final Method parse;
        private final Method apply;
        private final Method query;
        private final Method write;

        OldStore(ClassLoader released) throws ReflectiveOperationException {
            String commands = "io.raftd.kv.command";
            String ports = "io.raftd.node.port";
            Class<?> type = released.loadClass("io.raftd.kv.KeyValueStore");
            Class<?> entry = released.loadClass("io.raftd.raft.model.Entry");
            store = type.getConstructor().newInstance();
            totals = released.loadClass(commands + ".Query$Totals")
                    .getConstructor()
                    .newInstance();
            parse = entry.getMethod("view", byte[].class, int.class);
            apply = type.getMethod("apply", entry);
            query = type.getMethod("query", released.loadClass(ports + ".StateMachine$Query"));
            write = released.loadClass(ports + ".StateMachine$View")
                    .getMethod("writeTo", OutputStream.class);
        }

        private static Object call(Object target, String name) throws ReflectiveOperationException {
            return target.getClass().getMethod(name).invoke(target);
        }

        @Override
        public Object apply(Entry entry) throws ReflectiveOperationException {
            return apply.invoke(store, parse.invoke(null, entry.buffer(), entry.offset()));
        }

        @Override
        public long digest() throws ReflectiveOperationException {
            return (Long) call(store, "digest");
        }

        @Override
        public long revision() throws ReflectiveOperationException {
            return (Long) call(query.invoke(store, totals), "revision");
        }

        @Override
        public byte[] snapshot() throws ReflectiveOperationException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            write.invoke(call(store, "view"), out);
            return out.toByteArray();
        }

        @Override
        public List<?> events(long from) throws Exception {
            Object reader = call(store, "reader");
            long first = Math.max(from, (Long) call(reader, "oldestRevision"));
            List<Object> events = new ArrayList<>();
            if (!(Boolean) call(reader, "keepsHistory") || first > revision()) {
                return events;
            }
            Object cursor = changes(reader, first);
            Method advance = Arrays.stream(cursor.getClass().getMethods())
                    .filter(method -> method.getName().equals("advance"))
                    .findFirst()
                    .orElseThrow();
            // The class of the budget has another name in older releases.
            Object unlimited = advance.getParameterTypes()[0]
                    .getConstructor(long.class)
                    .newInstance(Long.MAX_VALUE);
            while ((Boolean) advance.invoke(cursor, unlimited)) {
                events.add(call(cursor, "change"));
            }
            return events;
        }

        private Object changes(Object reader, long first) throws ReflectiveOperationException {
            Class<?> type = reader.getClass();
            Class<?> range = type.getClassLoader().loadClass("io.raftd.keys.KeyRange");
            Object all = range.getMethod("prefix", byte[].class).invoke(null, (Object) new byte[0]);
            return type.getMethod("changes", long.class, long.class, range)
                    .invoke(reader, first, 0, all);
        }
    }
}
