package io.raftctl.cluster;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a verb wants to learn from {@link ClusterProbe#view}. By default, the probe asks again where
 * a fault may be momentary, and fails if no node answers.
 *
 * @param timeout the limit for each request, or null for the probe's own
 */
public record Inquiry(
        Topic topic,
        boolean rechecks,
        boolean needsAnswer,
        @Nullable Duration timeout) {
    /** Asks for each node's status, which shows the members, the leader and their progress. */
    public static final Inquiry STATUS = new Inquiry(Topic.STATUS, true, true, null);

    /** Also waits for the end of an election, up to the timeout, if enough voters are up. */
    public static final Inquiry LEADER = new Inquiry(Topic.LEADER, true, true, null);

    /** Also sends a {@link TrialRead}, because a leader may report no fault and still not serve. */
    public static final Inquiry HEALTH = new Inquiry(Topic.HEALTH, true, true, null);

    /** What the probe does after it has the statuses. The constants above describe each. */
    public enum Topic {
        STATUS,
        LEADER,
        HEALTH
    }

    /** Returns a copy that gives a view even if no node answers. */
    public Inquiry evenIfUnanswered() {
        return new Inquiry(topic, rechecks, false, timeout);
    }

    /** Returns a copy for a loop: it asks each node once, and gives a view even if none answers. */
    public Inquiry quick() {
        return new Inquiry(topic, false, false, timeout);
    }

    public Inquiry within(Duration limit) {
        return new Inquiry(topic, rechecks, needsAnswer, limit);
    }
}
