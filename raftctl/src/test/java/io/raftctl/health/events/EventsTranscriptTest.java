package io.raftctl.health.events;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.GoldenTranscript;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares the output of {@code raftctl events} and {@code elections} with golden transcripts. */
class EventsTranscriptTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeJournals journals = new FakeJournals(cluster);
    private final Cli cli = cluster.cli().with("RAFTCTL_TIMEOUT", "20s");

    @AfterEach
    void close() {
        cluster.close();
    }

    /**
     * Adds an event with today's date. {@code line} holds the event's time, node, term, type and
     * fields, separated by spaces.
     */
    private void add(String line) {
        String[] words = line.split(" ", -1);
        long timeMs = Instant.parse(LocalDate.now(ZoneOffset.UTC) + "T" + words[0] + "Z")
                .toEpochMilli();
        journals.event(
                words[1],
                timeMs - FakeJournals.START,
                Long.parseLong(words[2]),
                words[3],
                Arrays.copyOfRange(words, 4, words.length));
    }

    @Test
    void printsElectionHistoryAndEvents() {
        """
        01:40:02.000 n2 6 stepped_down reason=handed_over to=n1
        01:40:02.011 n1 7 leader_elected leader=n1 votes=n1,n2,n3 electionMs=12 transfer=true
        03:20:07.000 n2 8 vote_requested candidate=n2 leader=n1 silentMs=270 gone=true
        03:20:07.010 n2 8 leader_elected leader=n2 votes=n2,n3 electionMs=10
        03:31:52.000 n2 8 quorum_lost silent=n1,n3
        03:31:52.000 n2 8 stepped_down reason=quorum_lost
        03:52:31.000 n2 9 vote_requested candidate=n2
        03:52:31.010 n2 9 leader_elected leader=n2 votes=n2,n3 electionMs=10
        05:10:11.338 n2 9 config_changed voters=n1,n2,n3 learners=n4,n5
        05:10:38.402 n2 9 snapshot_sent to=n4 index=294381 sizeBytes=408944640
        06:42:18.404 n2 9 transfer_started target=n3
        06:42:18.411 n2 10 vote candidate=n3 voter=n2 granted=true
        06:42:18.418 n3 10 leader_elected leader=n3 votes=n1,n2,n3 electionMs=14 transfer=true
        """.lines().forEach(this::add);
        String today = LocalDate.now(ZoneOffset.UTC).toString();
        new GoldenTranscript()
                .replacing(today, "2027-03-14")
                .run(cli, "elections", "history", "--since", today + "T01:40:02.001Z")
                .run(cli, "events", "--since", today + "T05:00Z")
                .run(cli, "events", "--type", "transfer_started,vote,leader_elected")
                .verify("events");
    }

    @Test
    void explainsMistakes() {
        new GoldenTranscript()
                .replacing("[0-9-]{10}T", "2027-03-14T")
                .run(cli, "events", "--type", "snapshot")
                .run(cli, "events", "--type", "vtoe")
                .run(cli, "events", "--type", "warning")
                .run(cli, "events", "--since", "soon")
                .run(cli, "events", "--since", "1m", "--until", "2m")
                .run(cli, "events", "--follow", "--until", "1m")
                .run(cli, "events", "--follow", "-o", "json")
                .run(cli, "elections", "watch", "--data-dir", "d")
                .verify("events-mistakes");
    }
}
