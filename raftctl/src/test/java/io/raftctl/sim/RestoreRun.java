package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import io.raftctl.backup.etcd.SampleDatabase;
import io.raftctl.cli.Cli;
import io.raftctl.sim.RestoreModel.Lease;
import io.raftctl.sim.RestoreModel.State;
import io.raftctl.sim.RestoreModel.StoredKey;
import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.SnapshotPolicy;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import io.raftd.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One seed of {@link RestoreModelTest}: a random history, a copy of the keys in its middle, and one
 * of the commands that put old keys back. The command may be killed and repeated, and a client may
 * take a key while it runs.
 */
final class RestoreRun implements AutoCloseable {
    enum Command {
        WHOLE,
        PREFIX,
        DATA_DIR,
        UNDO,
        KV_IMPORT,
        IMPORT_ETCD
    }

    /** The virtual time that a command and its repetition may add to a deadline. */
    private static final long SLACK_MS = 2000;

    private final Random random;
    private final Path directory;
    private final Simulator world;
    private final Workstation raftctl;
    private final KeyClients clients;

    /** The keys that the steps after {@link #goOn} have written. */
    private final Set<String> writtenSince = new HashSet<>();

    private List<StoredKey> contended = List.of();
    private boolean killed;

    RestoreRun(long seed, Path directory) {
        random = new Random(new SplittableRandom(seed).nextLong());
        this.directory = directory;
        SimPlan plan =
                plan(seed, random.nextInt(5) == 0 ? 3 : 1, random.nextBoolean() ? 15 : 10_000);
        world = Simulator.operated(plan, plan.nodes(), 0, 20);
        raftctl = new Workstation(world, id -> {
            throw new AssertionError("a restore restarts no node");
        });
        world.run(10 * SECOND);
        clients = new KeyClients(world, raftctl, random);
    }

    /** Returns a plan without faults whose nodes take the largest values. */
    static SimPlan plan(long seed, int nodes, int snapshotEntries) {
        SimPlan calm = SimPlan.calm(seed, nodes);
        return new SimPlan(
                seed,
                nodes,
                0,
                0,
                calm.settings(),
                new SimPlan.Sizes(256 << 10, 16 << 20),
                new SnapshotPolicy(64 << 20, snapshotEntries),
                calm.network(),
                calm.clocks(),
                calm.faults(),
                0,
                0,
                false);
    }

    /** Runs the history and the command. */
    void check(Command command) throws IOException {
        for (int i = 3 + random.nextInt(12); i > 0; i--) {
            clients.pause();
            clients.step();
        }
        clients.pause();
        clients.mark();
        switch (command) {
            case WHOLE -> restore("");
            case PREFIX -> restore(random.nextInt(4) == 0 ? "/" : "a/");
            case DATA_DIR -> restoreIntoDirectory();
            case UNDO -> undo();
            case KV_IMPORT -> importKeys();
            case IMPORT_ETCD -> importEtcd();
        }
    }

    /** Continues the history, and notes which keys its steps write. */
    private State goOn() {
        for (int i = random.nextInt(10); i > 0; i--) {
            clients.pause();
            State before = clients.state();
            clients.step();
            writtenSince.addAll(changed(before, clients.state()));
        }
        clients.pause();
        return clients.state();
    }

    private static List<String> changed(State before, State after) {
        Function<@Nullable StoredKey, Long> written = key -> key == null ? 0 : key.modRevision();
        return names(before, after).stream()
                .filter(name -> !written.apply(before.keys().get(name))
                        .equals(written.apply(after.keys().get(name))))
                .toList();
    }

    private static SortedSet<String> names(State... states) {
        SortedSet<String> names = new TreeSet<>();
        Stream.of(states).forEach(state -> names.addAll(state.keys().keySet()));
        return names;
    }

    private String save() {
        String file = directory.resolve("backup.snap").toString();
        Cli.Result saved = cli().run("snapshot", "save", file);
        assertThat(saved.exit()).as(saved.err()).isZero();
        return file;
    }

    private Cli cli() {
        return new Cli()
                .on(raftctl)
                .with("RAFTCTL_ENDPOINTS", String.join(",", raftctl.endpoints()));
    }

    private @Nullable StoredKey usable(State old, String name) {
        return RestoreModel.usable(old.keys().get(name), raftctl.currentTimeMillis());
    }

    private void restore(String prefix) {
        State old = clients.state();
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", save()));
        words.addAll(prefix.isEmpty() ? List.of() : List.of("--prefix", prefix));
        State now = goOn();
        succeeds(run(words));
        compare(
                old,
                now,
                (name, key) -> name.startsWith(prefix)
                        ? RestoreModel.restored(usable(old, name), key)
                        : key);
    }

    private void undo() {
        State old;
        do {
            old = clients.state();
            clients.step();
        } while (clients.state().revision() == old.revision());
        undo(old, clients.state());
    }

    private void undo(State old, State mistake) {
        goOn();
        if (random.nextBoolean()) {
            clients.mark();
            clients.compact();
        }
        State now = clients.state();
        Map<String, @Nullable StoredKey> wanted = new HashMap<>();
        for (String name : changed(old, mistake)) {
            StoredKey before = old.keys().get(name);
            StoredKey after = mistake.keys().get(name);
            if (RestoreModel.looksSame(before, after)
                    && requireNonNull(before).lease() == requireNonNull(after).lease()) {
                continue;
            }
            // A lease that has outlived the mistake may have been renewed, or have ended.
            if (before != null && mistake.leases().containsKey(before.lease())) {
                Lease lease = now.leases().get(before.lease());
                before = lease == null ? null : before.until(lease.deadlineMs());
            }
            wanted.put(name, RestoreModel.usable(before, raftctl.currentTimeMillis()));
        }
        BiFunction<String, @Nullable StoredKey, @Nullable StoredKey> expected =
                (name, key) -> wanted.containsKey(name) && !writtenSince.contains(name)
                        ? RestoreModel.undone(wanted.get(name), key)
                        : key;
        boolean refused =
                wanted.keySet().stream().filter(writtenSince::contains).anyMatch(name -> {
                            StoredKey key = now.keys().get(name);
                            return !RestoreModel.looksSame(
                                    key == null ? wanted.get(name) : old.keys().get(name), key);
                        })
                        && wanted.keySet().stream().allMatch(name -> {
                            StoredKey key = now.keys().get(name);
                            return Objects.equals(expected.apply(name, key), key);
                        });

        Workstation.Result result = run(List.of("undo", "--revision", "" + mistake.revision()));

        assertThat(result.exit())
                .as("%s", result)
                .isIn(contended.isEmpty() ? List.of(refused ? 6 : 0) : List.of(0, 6));
        compare(old, now, expected);
    }

    private void importKeys() throws IOException {
        State old = clients.state();
        // A simulated node has too little memory to show the largest values as they once were.
        int way = random.nextInt(clients.writesLargeValues() ? 2 : 4);
        Cli.Result lines = switch (way) {
            case 0 -> cli().run("kv", "export");
            case 1 -> cli().run("kv", "export", "--snapshot", save());
            default -> cli().run("kv", "scan", "-o", "jsonl");
        };
        clients.mark();
        State now = goOn();
        SortedMap<String, StoredKey> source = new TreeMap<>(old.keys());
        if (way == 2) {
            lines = cli().run("kv", "export", "--at", "" + old.revision());
            source.replaceAll((name, key) -> now.leases().containsKey(key.lease())
                    ? key.until(requireNonNull(now.leases().get(key.lease())).deadlineMs())
                    : key);
        }
        assertThat(lines.exit()).as(lines.err()).isZero();
        Path file = Files.write(directory.resolve("keys.jsonl"), lines.bytes());

        Workstation.Result result = run(List.of("kv", "import", file.toString()));

        if (way == 3 && old.keys().values().stream().anyMatch(StoredKey::expires)) {
            assertThat(result.exit()).as("a scan has no deadlines: %s", result).isEqualTo(2);
            compare(old, now, (name, key) -> key);
        } else {
            succeeds(result);
            State exported = new State(old.revision(), source, old.leases());
            compare(old, now, (name, key) -> RestoreModel.imported(usable(exported, name), key));
        }
    }

    /** Gives etcd the present keys, on leases of its own, which start again in raftd. */
    private void importEtcd() throws IOException {
        State old = clients.state();
        State now = goOn();
        SampleDatabase etcd = new SampleDatabase(random.nextInt(100));
        SortedMap<String, StoredKey> keys = new TreeMap<>();
        for (StoredKey key : old.keys().values()) {
            if (key.name().startsWith(LockKeys.PREFIX)) {
                continue;
            }
            long lease = key.expires() ? key.lease() ^ 1 : 0;
            long ttlMs = key.expires()
                    ? requireNonNull(old.leases().get(key.lease())).ttlMs()
                    : 0;
            if (key.expires()) {
                etcd.lease(lease, ttlMs / 1000);
            }
            etcd.put(key.name(), key.value().toStringUtf8(), lease);
            long deadlineMs = key.expires() ? raftctl.currentTimeMillis() + ttlMs : 0;
            keys.put(key.name(), new StoredKey(key.name(), key.value(), 0, lease, deadlineMs));
        }
        Path file = Files.write(directory.resolve("etcd.db"), etcd.backup());
        List<String> words = List.of("import", "etcd", "--file", file.toString());

        Workstation.Result result = run(words);
        if (!contended.isEmpty() && result.json().toString().contains("stop the clients that")) {
            result = raftctl.run(words);
        }

        boolean complete = keys.values().stream()
                .allMatch(key -> key.equals(RestoreModel.merged(key, now.keys().get(key.name()))));
        assertThat(result.exit())
                .as("%s", result)
                .isIn(
                        complete && !contended.isEmpty()
                                ? List.of(0, 11)
                                : List.of(complete ? 0 : 11));
        State source = new State(0, keys, Map.of());
        compare(source, now, (name, key) -> RestoreModel.merged(keys.get(name), key));
    }

    private void restoreIntoDirectory() throws IOException {
        State old = clients.state();
        String file = save();
        goOn();
        if (random.nextInt(3) == 0) {
            interruptAndRepeat(file, directory.resolve("partial"));
        }
        Path data = directory.resolve("data");
        succeeds(restoreInto(file, data));

        SortedMap<String, StoredKey> found = keysIn(data);
        for (String name : names(old, new State(0, found, Map.of()))) {
            StoredKey key = old.keys().get(name);
            long nowMs = raftctl.currentTimeMillis();
            assertSame(
                    key != null && clients.isGranted(key.lease())
                            ? key.until(nowMs
                                    + requireNonNull(old.leases().get(key.lease()))
                                            .ttlMs())
                            : usable(old, name),
                    found.get(name));
        }
    }

    private Workstation.Result restoreInto(String file, Path data) {
        return raftctl.runUnrecorded(List.of(
                ("snapshot restore " + file + " --data-dir " + data + " --id n1 --listen h:1")
                        .split(" ")));
    }

    /**
     * This command takes no virtual time, so the test deletes its last files as if it had been
     * killed before them. A repetition must not take the rest for a finished restore.
     */
    private void interruptAndRepeat(String file, Path data) throws IOException {
        succeeds(restoreInto(file, data));
        List<Path> lastFirst =
                new ArrayList<>(List.of(data.resolve("identity"), data.resolve("hardstate")));
        try (Stream<Path> segments = Files.list(data.resolve("log"))) {
            segments.forEach(lastFirst::add);
        }
        for (Path each : lastFirst.subList(0, 1 + random.nextInt(lastFirst.size()))) {
            Files.delete(each);
        }
        Workstation.Result again = restoreInto(file, data);
        assertThat(again.exit()).as("%s", again).isEqualTo(6);
        assertThat(again.json().toString()).contains("to a new or empty directory");
    }

    private SortedMap<String, StoredKey> keysIn(Path data) throws IOException {
        KeyValueStore store;
        try (Stream<Path> files = Files.list(data.resolve("snapshots"));
                InputStream in = Files.newInputStream(files.findAny().orElseThrow())) {
            store = (KeyValueStore) new SnapshotReader(in).load(new KeyValueStore());
        }
        StoreReader reader = store.reader();
        SortedMap<String, StoredKey> keys = new TreeMap<>();
        try (KeyView view = reader.keys(0)) {
            for (KeyCursor at = view.cursor(KeyRange.prefix(new byte[0])); at.advance(); ) {
                Item item = at.item();
                String name = ByteString.copyFrom(item.key()).toStringUtf8();
                long deadlineMs = item.lease() == 0
                        ? 0
                        : raftctl.currentTimeMillis()
                                + requireNonNull(reader.leases().get(item.lease(), 0))
                                        .remainingMs();
                ByteString value = ByteString.copyFrom(item.value());
                keys.put(name, new StoredKey(name, value, 0, item.lease(), deadlineMs));
            }
        }
        return keys;
    }

    /** Runs a command to its end, which may take a second run. */
    private Workstation.Result run(List<String> words) {
        String free = clients.name();
        if (random.nextInt(3) == 0 && !clients.state().keys().containsKey(free)) {
            contended = clients.contend(free, moment());
        }
        if (random.nextInt(3) == 0) {
            raftctl.killAfter(moment());
        }
        Workstation.Result result = raftctl.runUnrecorded(words);
        world.run(200 * MILLISECOND);
        killed = result.exit() == Workstation.Result.KILLED;
        return killed ? raftctl.runUnrecorded(words) : result;
    }

    /** Returns a delay in ns that often ends while a command is at work. */
    private long moment() {
        return (long) (MILLISECOND * Math.pow(60, random.nextDouble()));
    }

    private static void succeeds(Workstation.Result result) {
        assertThat(result.exit()).as("%s", result).isZero();
    }

    /**
     * Compares the cluster with the model.
     *
     * @param expected gives the key after the command, for a name and the key before the command
     */
    private void compare(
            State old,
            State now,
            BiFunction<String, @Nullable StoredKey, @Nullable StoredKey> expected) {
        State after = clients.read();
        Map<Long, Set<Long>> newLeases = new HashMap<>();
        Map<Long, Long> oldLeases = new HashMap<>();
        for (String name : names(old, now, after)) {
            StoredKey found = after.keys().get(name);
            StoredKey wanted = expected.apply(name, now.keys().get(name));
            if (!contended.isEmpty() && contended.getFirst().name().equals(name)) {
                // The client may have come before the command's write, or after it.
                StoredKey holder = contended.getFirst();
                boolean kept = found != null && found.lease() == holder.lease();
                writtenSince.add(name);
                assertSame(kept ? holder : expected.apply(name, holder), found);
                continue;
            }
            assertSame(wanted, found);
            if (wanted == null || !wanted.expires()) {
                continue;
            }
            long lease = requireNonNull(found).lease();
            if (wanted.equals(now.keys().get(name))) {
                assertThat(lease).as("the lease of %s", name).isEqualTo(wanted.lease());
                continue;
            }
            assertThat(old.leases().containsKey(lease) && !now.leases().containsKey(lease))
                    .as("the ended lease of %s has returned", name)
                    .isFalse();
            assertThat(oldLeases.computeIfAbsent(lease, _ -> wanted.lease()))
                    .as("%s shares a lease with a stranger", name)
                    .isEqualTo(wanted.lease());
            newLeases.computeIfAbsent(wanted.lease(), _ -> new HashSet<>()).add(lease);
        }
        assertThat(newLeases.values())
                .as("the keys of one lease share one new lease for each run")
                .allMatch(leases -> leases.size() <= (killed ? 2 : 1));
    }

    private static void assertSame(@Nullable StoredKey wanted, @Nullable StoredKey found) {
        assertThat(RestoreModel.looksSame(wanted, found))
                .as("expected %s, but found %s", wanted, found)
                .isTrue();
        if (wanted != null && found != null) {
            assertThat(found.deadlineMs())
                    .as("the deadline of %s", found)
                    .isCloseTo(wanted.deadlineMs(), within(SLACK_MS));
        }
    }

    @Override
    public void close() {
        clients.close();
    }
}
