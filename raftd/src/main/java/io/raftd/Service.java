package io.raftd;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Ticker;
import io.raftd.assembly.NodeSetup;
import io.raftd.assembly.StoredData;
import io.raftd.config.DaemonConfig;
import io.raftd.config.EffectiveSettings;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Protection;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.config.SettingsInEffect;
import io.raftd.config.TlsConfig;
import io.raftd.disk.DiskThread;
import io.raftd.files.FileProblem;
import io.raftd.host.DataPathProblem;
import io.raftd.host.IgnoredSignals;
import io.raftd.host.LastStart;
import io.raftd.host.LastStartFile;
import io.raftd.host.MarkerFile;
import io.raftd.host.NativeLibraries;
import io.raftd.host.PortProbe;
import io.raftd.host.Release200Settings;
import io.raftd.host.RunState;
import io.raftd.host.RunState.Phase;
import io.raftd.host.StartCommand;
import io.raftd.host.TlsMarker;
import io.raftd.host.VerbOutput;
import io.raftd.logging.DaemonThreads;
import io.raftd.metrics.DurationBuckets;
import io.raftd.metrics.Histogram;
import io.raftd.monitoring.MetricsServer;
import io.raftd.monitoring.MonitoringPages;
import io.raftd.monitoring.NodeMonitor;
import io.raftd.monitoring.NodeSampler;
import io.raftd.monitoring.SystemdNotifier;
import io.raftd.node.LostFiles;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.SettingInfo;
import io.raftd.security.NodeTls;
import io.raftd.server.housekeeping.SelfReport;
import io.raftd.signals.Signals;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DataFiles;
import io.raftd.storage.file.DiskFiles;
import io.raftd.storage.file.FailStopFiles;
import io.raftd.storage.file.OwnerOnly;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.transport.Sockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs a node as a system service. It opens the data directory, starts and stops the node, handles
 * signals, and maintains the pid file and the ready file (a file that shows that start-up is
 * complete).
 */
final class Service {
    private static final Logger log = LoggerFactory.getLogger(Service.class);

    /** How long a stop's last words and the removal of its pid file may take, in ms. */
    private static final long EXIT_MS = 450;

    private final DaemonConfig config;
    private final String version;
    private final SettingValues options;
    private final Supplier<SettingValues> reread;
    private final Diagnostics diagnostics;
    private final VerbOutput answer;
    private final CompletableFuture<ExitCode> exit = new CompletableFuture<>();
    private final Histogram fsyncs = new Histogram(TimeUnit.SECONDS.toNanos(10));
    private final DurationBuckets allFsyncs = new DurationBuckets();
    private final @Nullable InjectedFaults faults;
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final List<NodeMonitor> monitors = new CopyOnWriteArrayList<>();

    private final MonitoringPages pages;

    /** The running node, or null until the port is bound. */
    private volatile @Nullable Daemon daemon;

    private final AtomicBoolean reloadRequested;
    private final LastStart start;

    /** The settings that are in force, which a reload can change. */
    private volatile List<SettingInfo> inForce;

    /** The changed settings that the last reload could not apply. */
    private volatile List<String> needsRestart = List.of();

    private final Object noting = new Object();
    private volatile @Nullable RunState state;
    private final MarkerFile pid;
    private final MarkerFile ready;

    /** The data directory, or null until it is locked. */
    private volatile @Nullable DiskFiles directory;

    /**
     * Where the node's settings come from.
     *
     * @param options the settings at start-up
     * @param reread reads them again for a reload
     * @param reloadRequested whether a SIGHUP has arrived. One during start-up cannot reach the
     *     node, so the reload is repeated once the node has started.
     * @param start what to store for the next start
     */
    record Settings(
            SettingValues options,
            Supplier<SettingValues> reread,
            AtomicBoolean reloadRequested,
            LastStart start) {}

    Service(
            DaemonConfig config,
            String version,
            Settings settings,
            Diagnostics diagnostics,
            VerbOutput answer) {
        this.answer = answer;
        this.config = config;
        this.version = version;
        this.options = settings.options;
        this.reread = settings.reread;
        this.reloadRequested = settings.reloadRequested;
        this.start = settings.start;
        this.diagnostics = diagnostics;
        this.faults = config.faultInjection() ? new InjectedFaults() : null;
        this.pages = new MonitoringPages(config.data(), DaemonThreads.named("raftd-http"));
        this.pid = new MarkerFile(Setting.PID_FILE, config.markers().pidFile());
        this.ready = new MarkerFile(Setting.READY_FILE, config.markers().readyFile());
        monitors.add(pages);
        inForce = describe(options);
    }

    private List<SettingInfo> describe(SettingValues values) {
        return new EffectiveSettings(values, config, diagnostics.file()).list();
    }

    /**
     * Runs the node until it stops. Throws the error if the node cannot start or fails later.
     *
     * @param unlessRunning whether it is enough that another process runs this node
     */
    ExitCode run(boolean unlessRunning) throws InterruptedException {
        handleSignals();
        DiskFiles disk = unlessRunning
                ? new StartCommand(config, options, answer).openUnlessRunning(this::openData)
                : openData();
        if (disk == null) {
            return ExitCode.STOPPED;
        }
        directory = disk;
        answer.foundNone();
        note(starting -> starting);
        diagnostics.openFile();
        TlsMarker.update(config, disk);
        NativeLibraries.unpackInto(config.data());
        if (faults != null) {
            disk.delayFsyncs(faults.fsyncDelayMs());
        }
        writePid();
        try {
            Sockets sockets = openSockets();
            startMonitors(disk);
            start(read(disk), sockets);
            return exit.get();
        } catch (ExecutionException e) {
            throw ExitException.unwrapped(e);
        } finally {
            ready.remove();
            removePid();
        }
    }

    private void handleSignals() {
        IgnoredSignals.handle("TERM", () -> stop(ExitCode.TERMINATED));
        IgnoredSignals.handle("HUP", this::reload);
        Signals.handle("INT", () -> stop(ExitCode.INTERRUPTED));
        for (String signal : List.of("USR1", "USR2")) {
            // logrotate sends these. A log file that was moved is reopened by any message.
            Signals.handle(signal, () -> log.info("ignoring SIG{}", signal));
        }
    }

    /** Tells the other verbs of raftd how far the node has come. */
    private void note(UnaryOperator<RunState> change) {
        try {
            synchronized (noting) {
                DiskFiles files = Objects.requireNonNull(directory);
                state = change.apply(
                        state == null
                                ? RunState.starting(config, files.root(), inEffect(options))
                                : state);
                files.note(state.note());
            }
        } catch (IOException e) {
            log.warn(
                    "cannot write to the lock file of {}: {}",
                    config.data(),
                    FileProblem.reason(e));
        }
    }

    private SettingsInEffect inEffect(SettingValues values) {
        TlsConfig tls = config.tls();
        return SettingsInEffect.of(values, tls == null ? "" : tls.certificate().fingerprint());
    }

    /**
     * Writes the pid file. Call this only after locking the data directory and installing the
     * signal handlers.
     */
    private synchronized void writePid() {
        try {
            pid.clear();
            ready.clear();
            pid.write(Long.toString(ProcessHandle.current().pid()));
        } catch (ExitException e) {
            // If the whole command line was used twice, the address is the plainer cause.
            PortProbe.requireFree(Setting.LISTEN, config.listen(), List.of());
            throw e;
        }
    }

    private synchronized void removePid() {
        pid.remove();
    }

    /** Creates the data directory if necessary, locks it, and removes other users' access to it. */
    private DiskFiles openData() {
        try {
            Advice foreign = DataPathProblem.foreign(config);
            if (foreign != null) {
                throw ExitException.usage(foreign);
            }
            Release200Settings.preserve(config.data());
            DiskFiles files = DiskFiles.openForNode(config.data(), this::fsynced);
            List<Path> readable = OwnerOnly.tighten(config.data());
            if (!readable.isEmpty()) {
                log.warn(DataPathProblem.readable(config.data(), readable.getFirst()));
            }
            return files;
        } catch (IOException e) {
            if (FileProblem.isDiskFull(e)) {
                throw FailStopFiles.noSpace(config.data().toString());
            }
            throw ExitException.usage(DataPathProblem.unusable(config.data(), e));
        }
    }

    /**
     * Reads the clock that the event loop has too, because the first fsyncs come before the loop.
     */
    private void fsynced(long ns) {
        fsyncs.record(Ticker.systemTicker().nanoTime(), ns);
        allFsyncs.record(ns);
    }

    private Sockets openSockets() {
        Sockets sockets = Sockets.open(DaemonThreads.named("raftd-loop"));
        NativeLibraries.tidy(config.data());
        return sockets;
    }

    /**
     * Starts the systemd notifier and the HTTP server for metrics and health checks. Both start
     * before the Raft log is read, because reading can take a long time. Without a sign of life, a
     * supervisor such as systemd might kill the process during that time.
     */
    private void startMonitors(DiskFiles disk) {
        SystemdNotifier systemd = SystemdNotifier.start(
                System.getenv(), disk::bytesRead, DaemonThreads.named("raftd-notify"));
        if (systemd != null) {
            monitors.add(systemd);
        }
        Endpoint metrics = config.addresses().metrics();
        if (metrics == null) {
            return;
        }
        try {
            new MetricsServer(
                    new InetSocketAddress(metrics.host(), metrics.port()),
                    pages,
                    DaemonThreads.named("raftd-http"));
        } catch (IOException e) {
            throw PortProbe.notBound(Setting.METRICS_LISTEN, metrics, e);
        }
        log.info("serving /metrics, /livez and /readyz at http://{}", metrics);
    }

    private StoredData read(DataFiles files) {
        StoredData stored = StoredData.open(
                files, AssemblySettings.storage(config, new DiskThread("raftd-flush", this::fail)));
        Advice obstacle =
                stored.opened().recovered().isMember() ? null : config.obstacleToJoining();
        if (obstacle != null) {
            stored.opened().storage().close();
            throw ExitException.usage(obstacle);
        }
        return stored;
    }

    private void start(StoredData found, Sockets sockets)
            throws InterruptedException, ExecutionException {
        EventLoop loop = sockets.loop();
        NodeSetup setup = AssemblySettings.setup(
                config,
                found.opened().recovered().isMember(),
                version,
                new SelfReport(() -> inForce, () -> needsRestart, diagnostics.buffer()::read));
        Daemon made = loop.submit(() -> new Daemon(
                        config,
                        found,
                        new Daemon.Instruments(fsyncs, faults, pages),
                        sockets,
                        setup,
                        this::fail))
                .get();
        made.lookForOriginal().get();
        ChannelFuture bound = made.open().await();
        if (!bound.isSuccess()) {
            throw PortProbe.notBound(Setting.LISTEN, config.listen(), bound.cause());
        }
        daemon = made;
        IdleCollector.start(config.timing().electionTimeout());
        new LastStartFile(config.data()).write(start);
        if (reloadRequested.get()) {
            reload();
        }
        Identity.Parent parent = found.opened().storage().parent();
        if (parent != null) {
            log.info("this data directory was created from the state {}", parent);
        }
        NodeSampler sampler = new NodeSampler(loop, () -> made.sample(allFsyncs));
        pages.readWith(made::tryRead);
        monitors.forEach(monitor -> monitor.started(sampler));
        // A script may use a new cluster of one as soon as its start has returned.
        CompletableFuture.anyOf(made.founded(), exit).get();
        if (exit.isDone()) {
            return;
        }
        String line = readyLine(loop.submit(made::status).get());
        log.info("ready, listening on {} with {}", config.listen(), sockets.kind());
        answer.ready(Objects.requireNonNull(state), line);
        ready.write(line);
        diagnostics.started();
        note(old -> old.reach(Phase.READY));
    }

    private String readyLine(NodeStatus status) {
        return "raftd ready id=%s listen=%s state=%s cluster=%s version=%s"
                .formatted(
                        config.id(),
                        config.listen(),
                        status.state().name().toLowerCase(Locale.ROOT),
                        status.cluster() == null ? "none" : status.cluster(),
                        version);
    }

    /** Damage that the autopilot can repair gets an exit code after which supervisors restart. */
    private void fail(Throwable cause) {
        if (config.seeds().autopilot()
                && cause instanceof StorageFailure failure
                && failure.kind() == StorageFailure.Kind.CORRUPT) {
            Advice advice = Advice.of(
                    failure.advice().problem(), "start the node again to rebuild its log");
            exit.completeExceptionally(new ExitException(
                    ExitCode.DISK_FAILED, advice.within("data directory " + config.data())));
        } else {
            exit.completeExceptionally(cause);
        }
    }

    /**
     * Handles a stop signal. The first signal stops the node gracefully. A second signal ends the
     * process at once. During start-up even the first signal ends the process at once, because the
     * process has not acknowledged any request yet. The signal of {@code raftd stop} may be
     * refused.
     */
    private void stop(ExitCode atOnce) {
        Daemon running = daemon;
        if (running == null) {
            haltAfter(StopLimit.STEP_MS, ExitCode.STOPPED);
            haltEarly();
            return;
        }
        if (stopping.get()) {
            exit.complete(atOnce);
        } else if (isSafeStopWanted()) {
            await(running, running.checkFiles(), _ -> stopIfSafe(running));
        } else if (!beginStop(running)) {
            exit.complete(atOnce);
        }
    }

    private boolean isSafeStopWanted() {
        try {
            return Objects.requireNonNull(directory).isSafeStopWanted();
        } catch (IOException e) {
            log.warn("cannot check the lock of {}: {}", config.data(), FileProblem.reason(e));
            return false;
        }
    }

    private void stopIfSafe(Daemon running) {
        String loss = unsaved(running);
        if (loss != null) {
            log.warn("refused raftd stop: {}", loss);
            note(old -> old.object(loss));
        } else {
            beginStop(running);
        }
    }

    /** Returns false if a stop has begun before. */
    private boolean beginStop(Daemon running) {
        if (!stopping.compareAndSet(false, true)) {
            return false;
        }
        monitors.forEach(NodeMonitor::stopping);
        await(running, running.stop(), elapsedMs -> {
            String loss = unsaved(running);
            haltAfter(
                    Math.max(StopLimit.STEP_MS - elapsedMs, 0) + EXIT_MS,
                    loss == null ? ExitCode.STOPPED : ExitCode.CORRUPT);
            if (loss != null) {
                note(old -> old.reach(Phase.STOPPING).object(loss));
                exit.completeExceptionally(ExitException.incomplete(loss));
            } else {
                exit.complete(ExitCode.STOPPED);
            }
        });
        note(old -> old.reach(Phase.STOPPING));
        return true;
    }

    /** Says what the next start would lack if the node ended now, or returns null. */
    private static @Nullable String unsaved(Daemon running) {
        LostFiles lost = running.lostFiles();
        if (lost.isBeyondRepair()) {
            return lost.text();
        }
        if (!running.isRepairing()) {
            return null;
        }
        return (lost.text().isEmpty() ? "the snapshot may be damaged" : lost.text())
                + "; the repair is stuck or too slow";
    }

    /**
     * Waits for a step of a stop for as long as {@link StopLimit} allows, and then passes the time
     * that has gone by, in ms, to {@code then}. Both happen on a new thread.
     */
    private void await(Daemon running, CompletableFuture<Void> step, LongConsumer then) {
        Ticker clock = Ticker.systemTicker();
        long start = clock.nanoTime();
        LongSupplier elapsedMs = () -> TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - start);
        Runnable waiting = () -> {
            StopLimit limit = new StopLimit(running.snapshotBytes());
            while (!step.handle((_, _) -> true)
                    .completeOnTimeout(false, StopLimit.STEP_MS, TimeUnit.MILLISECONDS)
                    .join()) {
                long ms = elapsedMs.getAsLong();
                if (!limit.waitsOn(ms, running.isRepairing(), running.snapshotBytes())) {
                    log.warn("the disk is still busy after {} ms; giving up", ms);
                    break;
                }
                log.warn("still rewriting lost files; a second signal would abort the repair");
                if (stopping.get()) {
                    monitors.forEach(NodeMonitor::stopDelayed);
                }
            }
            then.accept(elapsedMs.getAsLong());
        };
        DaemonThreads.named("raftd-stop").newThread(waiting).start();
    }

    /** Ends the process later, in case the regular exit hangs in a file operation. */
    private static void haltAfter(long delayMs, ExitCode code) {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(code.number()));
    }

    /**
     * Ends the process during start-up. This method is synchronized so that {@link #writePid}
     * cannot create the pid file after this method has removed it.
     */
    private synchronized void haltEarly() {
        removePid();
        Runtime.getRuntime().halt(ExitCode.STOPPED.number());
    }

    private void reload() {
        reloadRequested.set(true);
        Daemon running = daemon;
        NodeTls tls = running == null ? null : running.tls();
        if (tls != null) {
            tls.refresh(Instant.now());
        }
        try {
            SettingValues current = reread.get();
            if (tls != null) {
                tls.setPolicy(current.policy());
            }
            if (directory != null) {
                note(old -> old.with(inEffect(options.reloadedFrom(current))));
            }
            Level level = DaemonConfig.level(current);
            int priority = DaemonConfig.leaderPriority(current);
            String zone = DaemonConfig.zone(current);
            if (running != null) {
                running.prioritize(priority);
                running.setZone(zone);
            }
            diagnostics.setLevel(level);
            inForce = describe(options.reloadedFrom(current));
            log.info("log level reloaded: {}", level.name().toLowerCase(Locale.ROOT));
            checkChanges(current, tls == null ? "" : tls.status().getProblem());
        } catch (ExitException e) {
            reloadFailed(e.advice().within("configuration not reloaded"));
            if (tls != null) {
                tls.reloadFailed(String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Reports the reload, and the changed settings that take effect only after a restart. If one of
     * those would protect the node, the reload has failed.
     */
    private void checkChanges(SettingValues current, String tlsProblem) {
        List<String> changed = current.needRestart(options);
        needsRestart = changed;
        try {
            String rest = "";
            if (!changed.isEmpty() || config.tls() == null && !current.policy().isEmpty()) {
                TlsMarker.check(DaemonConfig.of(current), current);
                List<String> missing = Protection.of(current)
                        .missingIn(Protection.of(options.reloadedFrom(current)));
                if (!missing.isEmpty()) {
                    reloadFailed(Protection.notInEffect(config.id(), missing, config.data()));
                    return;
                }
                log.warn(Advice.join(
                        Phrases.and(changed) + " changed", "restart raftd to apply the change"));
                rest = ", but needs a restart to apply the changes to " + Phrases.and(changed);
            }
            noteReload(
                    !tlsProblem.isEmpty(),
                    tlsProblem.isEmpty()
                            ? config.id() + " has reloaded" + rest
                            : "still using the old TLS files: " + tlsProblem);
        } catch (ExitException e) {
            reloadFailed(e.advice().within("the next start will fail"));
        }
    }

    private void reloadFailed(Advice cause) {
        log.error("{}", cause);
        noteReload(true, cause.text());
    }

    private void noteReload(boolean failed, String text) {
        if (directory != null) {
            note(old -> old.reloaded(failed, text));
        }
    }
}
