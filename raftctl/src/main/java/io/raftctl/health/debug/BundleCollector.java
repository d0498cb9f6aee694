package io.raftctl.health.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Console;
import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.NodeMessage;
import io.raftctl.cluster.timeline.CollectedEvents;
import io.raftctl.cluster.timeline.EventOrder;
import io.raftctl.cluster.timeline.JournalCopies;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.health.events.RemoteJournals;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Diagnose;
import io.raftd.protocol.wire.Diagnostics;
import io.raftd.protocol.wire.LogMessage;
import io.raftd.protocol.wire.LogStats;
import io.raftd.protocol.wire.MessagesRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.text.Phrases;
import io.raftd.text.TerminalText;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Collects a support bundle, which is a set of diagnostic files about a cluster. The parts of the
 * bundle are collected in parallel. If a node hangs, all parts then wait for it at the same time
 * instead of one after another. A part that fails or misses the deadline is listed as missing.
 */
final class BundleCollector implements Closeable {
    /**
     * The time limit for the whole collection, as a multiple of the request timeout. The limit must
     * cover the slowest part, which is the run of {@code raftctl doctor}.
     */
    private static final int TIMEOUTS = 6;

    private static final int MAX_NAME = 48;

    /** Matches a stack trace's frames, and the class of each exception up to its colon. */
    private static final Pattern TRACE_CODE =
            Pattern.compile("(\\A|^Caused by: )[\\w.$]+|^\\t+at \\S+\\(.*\\)$", Pattern.MULTILINE);

    private final Globals globals;
    private final Duration timeout;

    /**
     * How long a node may take to answer. This is longer than {@link #timeout}, because a TLS
     * handshake can take seconds on a busy machine.
     */
    private final Duration patience;

    private final ClusterProbe probe;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Future<?>> parts = new LinkedHashMap<>();
    private final Map<String, String> files = new ConcurrentHashMap<>();
    private final List<String> missing = new CopyOnWriteArrayList<>();

    BundleCollector(Globals globals, Duration timeout) {
        this.globals = globals;
        this.timeout = timeout;
        this.patience = timeout.multipliedBy(TIMEOUTS / 2);
        globals.preferDialTimeout(patience);
        this.probe = new ClusterProbe(globals, timeout);
    }

    /** Returns the bundle. Fails only if no node answers. */
    SupportBundle collect() {
        Deadline deadline = Deadline.after(timeout.multipliedBy(TIMEOUTS));
        for (String verb : List.of("status", "version")) {
            start(verb, () -> runVerb(verb, patience));
        }
        // The doctor command may poll several times, so it gets the shorter timeout. It starts once
        // the status requests below have finished, or after one timeout at the latest. This delay
        // keeps it from competing with the first TLS handshakes.
        CompletableFuture<Boolean> connected = new CompletableFuture<Boolean>()
                .completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS);
        parts.put("doctor", connected.thenRunAsync(() -> runVerb("doctor", timeout), threads));
        start("events", this::readEvents);
        Set<String> names = new TreeSet<>();
        List<ProbeResult> probeResults = probe.statuses(patience);
        connected.complete(true);
        ClusterView view = probe.answered(probeResults);
        for (NodeView node : view.nodes()) {
            if (!node.isReachable()) {
                missing.add(node.name() + ": " + node.error());
            }
        }
        for (ProbeResult node : probeResults) {
            if (node.status() != null) {
                String name = directoryName(node.status().getNode(), names);
                names.add(name);
                files.put("nodes/" + name + "/status.json", BundleJson.of(node.status()));
                start("the log statistics of " + name, () -> readLogStats(name, node.address()));
                start(
                        "the configuration, threads and JVM of " + name,
                        () -> diagnose(name, node.address()));
                start("the messages of " + name, () -> readMessages(name, node.address()));
            }
        }
        parts.forEach((name, part) -> finish(name, part, deadline));
        List<String> gaps = missing.stream().sorted().toList();
        files.put("missing.txt", text(gaps));
        return new SupportBundle(new TreeMap<>(files), List.copyOf(names), gaps);
    }

    /**
     * Returns a safe directory name for a node. If the name is already taken, a number is appended.
     * This can happen because two nodes can have the same id, for example while one replaces the
     * other.
     */
    static String directoryName(String id, Set<String> taken) {
        String safe = id.substring(0, Math.min(id.length(), MAX_NAME))
                .replaceAll("^\\.|[^\\w.-]|^$", "_");
        String name = safe;
        for (int copy = 2; taken.contains(name); copy++) {
            name = safe + "+" + copy;
        }
        return name;
    }

    private void start(String name, Runnable part) {
        parts.put(name, threads.submit(part));
    }

    private void finish(String name, Future<?> part, Deadline deadline) {
        try {
            part.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            missing.add(name + ": timed out; try a longer --timeout");
        } catch (ExecutionException e) {
            missing.add(name + ": "
                    + (e.getCause() instanceof Failure failure
                            ? failure.getMessage()
                            : e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            Failure.checkInterrupted();
        }
    }

    private void runVerb(String verb, Duration limit) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                InputStream.nullInputStream(),
                out,
                new PrintStream(err, true, UTF_8),
                globals.console().environment());
        globals.runner()
                .runNested(
                        globals,
                        console,
                        "",
                        verb,
                        "--output=wide",
                        "--color=never",
                        "--quiet",
                        "--timeout=" + limit.toMillis() + "ms");
        if (out.size() == 0) {
            missing.add(verb + ": " + err.toString(UTF_8).lines().findFirst().orElse("no output"));
        } else {
            files.put(verb + ".txt", out.toString(UTF_8));
        }
    }

    private void readEvents() {
        CollectedEvents journals = RemoteJournals.collect(probe.client(), patience);
        files.put(
                "events.jsonl",
                EventOrder.ordered(JournalCopies.merged(journals.events())).stream()
                        .map(BundleJson::of)
                        .collect(Collectors.joining()));
        if (!journals.unread().isEmpty()) {
            missing.add("the events of "
                    + Phrases.and(journals.unread().stream()
                            .map(CollectedEvents.Unread::name)
                            .sorted()
                            .toList()));
        }
    }

    private void readLogStats(String name, String address) {
        Response answer =
                ask(address, Request.newBuilder().setLogStats(LogStats.getDefaultInstance()));
        files.put("nodes/" + name + "/log-stats.json", BundleJson.of(answer.getLogStats()));
    }

    private void diagnose(String name, String address) {
        Diagnostics found = ask(
                        address, Request.newBuilder().setDiagnose(Diagnose.getDefaultInstance()))
                .getDiagnostics();
        files.put("nodes/" + name + "/configuration.txt", text(found.getSettingsList()));
        files.put("nodes/" + name + "/jvm.txt", text(found.getJvmList()));
        files.put("nodes/" + name + "/threads.txt", text(found.getThreadsList()));
    }

    /**
     * Reads a node's messages down to the level info, which never quote keys or values. The texts
     * of unexpected exceptions might, as might debug messages, so both are left out.
     */
    private void readMessages(String name, String address) {
        Request.Builder read =
                Request.newBuilder().setMessagesRead(MessagesRead.getDefaultInstance());
        StringBuilder text = new StringBuilder();
        for (LogMessage message : ask(address, read).getMessages().getMessagesList()) {
            LogMessage safe = message.toBuilder()
                    .setStackTrace(framesOf(message.getStackTrace()))
                    .build();
            text.append(new NodeMessage(name, safe).text(Text.time(message.getTimeMs())));
        }
        files.put("nodes/" + name + "/messages.txt", text.toString());
    }

    /** Reduces a stack trace to the classes of its exceptions and to its frames. */
    static String framesOf(String stackTrace) {
        return TRACE_CODE
                .matcher(stackTrace)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    private Response ask(String address, Request.Builder request) {
        Outcome outcome = probe.client().ask(address, request.build(), patience);
        if (outcome.code() == ErrorCode.DENIED) {
            // Replace the node's message. It may quote the key prefix to which the user's
            // certificate is limited, and a bundle must not reveal keys.
            throw new Failure(ErrorCode.DENIED, "the admin role is required");
        }
        return Failure.check(outcome).response();
    }

    private static String text(List<String> lines) {
        return lines.stream()
                .map(line -> TerminalText.escape(line) + "\n")
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        probe.close();
    }
}
