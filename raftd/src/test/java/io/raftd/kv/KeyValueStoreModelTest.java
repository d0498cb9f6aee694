package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.fixture.Sample;
import io.raftd.kv.RandomCommands.Sent;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.Query.Get;
import io.raftd.kv.command.QueryResult.Got;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies the same random commands to the key-value store and to the reference model
 * {@link NaiveStore}, and compares the results. Some commands are duplicated or delayed, and the
 * clock sometimes jumps.
 */
class KeyValueStoreModelTest {
    private static final int COMMANDS = 25_000;

    private final TestLog log = new TestLog();
    private final KeyValueStore store = new KeyValueStore();
    private final NaiveStore model = new NaiveStore();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void behavesLikeTheModel(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        RandomCommands commands = new RandomCommands(random, log, model);
        Map<SessionStamp, Long> executed = new HashMap<>();
        Set<CommandResult.Rejected> rejections = EnumSet.noneOf(CommandResult.Rejected.class);
        for (int i = 0; i < COMMANDS; i++) {
            Sent next = commands.next();
            long before = model.revision;
            CommandResult expected = model.apply(log.timeMs, next.stamp(), next.command());
            CommandResult actual = store.apply(log.command(next.stamp(), next.command()));
            assertThat(actual).isEqualTo(expected);
            if (actual instanceof CommandResult.Rejected rejected) {
                rejections.add(rejected);
            }
            if (model.revision > before) {
                assertThat(executed.put(next.stamp(), before))
                        .as("a request must not execute twice")
                        .isNull();
            }
            if (i % 100 == 0) {
                store.apply(log.noop());
                model.advance(log.timeMs);
                assertThat(store.digest()).isEqualTo(model.digest());
                assertThat(store.heapBytes()).isEqualTo(model.heapBytes());
                assertSameItem(commands.key());
            }
        }
        assertThat(rejections)
                .isEqualTo(EnumSet.complementOf(EnumSet.of(CommandResult.Rejected.RIGHTS_CHANGED)));
        assertSameItems();
    }

    private void assertSameItem(byte[] key) {
        Got got = (Got) store.query(new Get(key));
        assertThat(got.revision()).isEqualTo(model.revision);
        assertThat(got.item()).usingRecursiveComparison().isEqualTo(model.items.get(key));
    }

    private void assertSameItems() {
        Contents page = Contents.of(store.reader());

        assertThat(page.revision()).isEqualTo(model.revision);
        assertThat(page.items())
                .usingRecursiveComparison()
                .isEqualTo(new ArrayList<>(model.items.values()));
    }

    @ParameterizedTest
    @ValueSource(longs = {11, 12})
    @Tag(Sample.TAG)
    void forkMatchesReplayOfSameEntries(long seed) throws IOException {
        RandomCommands commands = new RandomCommands(new SplittableRandom(seed), log, model);
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < Sample.of(1_000, 5_000); i++) {
            Sent next = commands.fresh();
            entries.add(log.command(next.stamp(), next.command()));
        }
        List<StateMachine.View> views = new ArrayList<>();
        Set<Long> digests = new HashSet<>();
        for (Entry entry : entries) {
            if (store.apply(entry) instanceof CommandResult.Written) {
                assertThat(digests.add(store.digest()))
                        .as("every write produces a new digest")
                        .isTrue();
            }
            if (entry.index() % 500 == 0) {
                views.add(store.view());
            }
        }
        for (int i = 0; i < views.size(); i++) {
            KeyValueStore fork = TestLog.load(views.get(i));
            int taken = (i + 1) * 500;
            KeyValueStore replayed = new KeyValueStore();
            entries.subList(0, taken).forEach(replayed::apply);
            assertThat(fork.digest()).isEqualTo(replayed.digest());
            assertThat(fork.heapBytes()).isEqualTo(replayed.heapBytes());
            assertThat(all(fork)).usingRecursiveComparison().isEqualTo(all(replayed));
            entries.subList(taken, entries.size()).forEach(fork::apply);
            assertThat(fork.digest()).isEqualTo(store.digest());
            assertThat(all(fork)).usingRecursiveComparison().isEqualTo(all(store));
        }
    }

    private static List<Item> all(KeyValueStore store) {
        return Contents.of(store.reader()).items();
    }
}
