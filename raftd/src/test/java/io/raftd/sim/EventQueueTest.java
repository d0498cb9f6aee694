package io.raftd.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order in which the simulator's {@link EventQueue} runs events. */
class EventQueueTest {
    private record Planned(long time, int sequence) {}

    @Test
    void runsEventsByTimeThenSchedulingOrder() {
        SeededRandom random = new SeededRandom(1);
        EventQueue events = new EventQueue();
        List<Planned> all = new ArrayList<>();
        List<Planned> happened = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            Planned one = new Planned(random.below(100), i);
            all.add(one);
            events.at(one.time, () -> happened.add(one));
        }
        all.sort(Comparator.comparingLong(Planned::time));

        events.run(49);
        assertThat(happened).isEqualTo(all.stream().filter(p -> p.time <= 49).toList());
        assertThat(events.now()).isEqualTo(49);

        events.run(200);
        assertThat(happened).isEqualTo(all);
        assertThat(events.now()).isEqualTo(200);
        assertThat(events.done()).isEqualTo(1000);
    }

    @Test
    void eventScheduledInThePastRunsNow() {
        EventQueue events = new EventQueue();
        List<String> happened = new ArrayList<>();
        events.at(10, () -> {
            events.at(3, () -> happened.add("late at " + events.now()));
            events.after(5, () -> happened.add("after at " + events.now()));
            happened.add("first at " + events.now());
        });

        events.run(20);

        assertThat(happened).containsExactly("first at 10", "late at 10", "after at 15");
    }
}
