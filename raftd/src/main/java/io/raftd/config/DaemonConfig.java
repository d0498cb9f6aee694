package io.raftd.config;

import io.raftd.logging.LogFormat;
import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.SnapshotPolicy;
import io.raftd.node.StateBudget;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.server.housekeeping.EndpointsFile;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import io.raftd.text.InvalidInputException;
import io.raftd.text.TypedText;
import io.raftd.units.Quantities;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The daemon's configuration, parsed and validated.
 *
 * @param data the data directory
 * @param zone the node's zone, or empty if it has none
 * @param faultInjection whether clients may inject faults into the node
 * @param etcd whether the node serves etcd's API
 * @param tls the TLS settings, or null if the node does not use TLS
 */
public record DaemonConfig(
        String id,
        Addresses addresses,
        Path data,
        Seeds seeds,
        Timing timing,
        int leaderPriority,
        String zone,
        Limits limits,
        KeepLog keepLog,
        Logging logging,
        Markers markers,
        Housekeeping.Options housekeeping,
        boolean faultInjection,
        boolean etcd,
        @Nullable TlsConfig tls) {

    private static final int MAX_MEMBERS = 64;

    /**
     * The node's own addresses.
     *
     * @param listen the address to bind
     * @param advertise the configured address at which other nodes reach this node
     * @param advertised whether {@code --advertise} was given
     * @param metrics the address at which to serve metrics over HTTP, or null
     */
    public record Addresses(
            Endpoint listen,
            Endpoint advertise,
            boolean advertised,
            @Nullable Endpoint metrics) {}

    /**
     * The peers that this node contacts to form, join or find a cluster. At least one of the two
     * lists is empty.
     *
     * @param bootstrap all nodes of a new cluster
     * @param join nodes of the existing cluster that this node is to join
     * @param autopilot whether the cluster may admit, follow and repair this node by itself
     * @param onlyJoins why a node with {@code --bootstrap} cannot form that cluster, or null
     */
    public record Seeds(
            List<Listed> bootstrap,
            List<Endpoint> join,
            boolean autopilot,
            @Nullable Advice onlyJoins) {
        /** With the autopilot, a node that the list lacks, or has elsewhere, can only join. */
        static Seeds of(
                Listed self, List<Listed> bootstrap, List<Endpoint> join, boolean autopilot) {
            Listed entry = bootstrap.stream()
                    .filter(listed -> listed.node().equals(self.node()))
                    .findFirst()
                    .orElse(null);
            if (bootstrap.isEmpty() || entry != null && entry.is(self.toString())) {
                return new Seeds(bootstrap, join, autopilot, null);
            }
            String mismatch = entry == null
                    ? "does not list " + self.node()
                    : "lists " + self.node() + " at " + entry.address() + ", not at "
                            + self.address();
            return new Seeds(
                    List.of(),
                    bootstrap.stream()
                            .map(listed -> Endpoint.parse(listed.address()))
                            .toList(),
                    autopilot,
                    Advice.of(
                            "--bootstrap " + mismatch + ", so this node can only join an existing"
                                    + " cluster",
                            "for a new cluster, put " + self
                                    + " in every node's --bootstrap list"));
        }

        static List<Endpoint> others(String id, List<Listed> bootstrap) {
            return bootstrap.stream()
                    .filter(listed -> !listed.node().equals(id))
                    .map(listed -> Endpoint.parse(listed.address()))
                    .toList();
        }

        public List<String> addresses() {
            return Stream.concat(
                            bootstrap.stream().map(Listed::address),
                            join.stream().map(Endpoint::toString))
                    .toList();
        }
    }

    /** The intervals and timeouts of Raft. */
    public record Timing(Duration electionTimeout, Duration heartbeat, Duration slowWrite) {}

    /**
     * The size limits of the log, of requests and of the replicated state.
     *
     * @param segmentSize the size of a log file, in bytes
     * @param maxRequest the maximum size of a key plus its value, in bytes
     * @param history for how long changes are kept, if the disk allows
     */
    public record Limits(
            long segmentSize,
            SnapshotPolicy snapshots,
            int maxRequest,
            StateBudget state,
            Duration history,
            int maxTxnOps,
            Duration tokenTtl) {}

    /** How far back the node's archive should reach, and its size limit, or 0 for the default. */
    public record KeepLog(Duration time, long maxBytes) {}

    /** Which diagnostic messages the node writes, in which format, and to which file, if any. */
    public record Logging(
            Level level, LogFormat format, @Nullable Path file) {}

    /** The optional files that exist only while the node runs. */
    public record Markers(@Nullable Path pidFile, @Nullable Path readyFile) {}

    /** Parses and validates the settings. Throws ExitException for the first invalid setting. */
    public static DaemonConfig of(SettingValues options) {
        String id = id(options);
        Endpoint listen = options.get(Setting.LISTEN, Endpoint::parse);
        List<Listed> bootstrap = orEmpty(options.find(Setting.BOOTSTRAP, DaemonConfig::members));
        List<Endpoint> join = orEmpty(options.find(Setting.JOIN, Endpoint::parseList));
        boolean joinOnly = options.isOn(Setting.JOIN_ONLY);
        if (!bootstrap.isEmpty() && !join.isEmpty() && !joinOnly) {
            throw ExitException.usage(
                    "--bootstrap and --join cannot be used together",
                    "keep --bootstrap for a new cluster, or --join for an existing one");
        }
        Endpoint advertise = advertise(options, id, listen, bootstrap);
        boolean autopilot = options.isOn(Setting.AUTOPILOT);
        Seeds seeds = joinOnly
                ? new Seeds(
                        List.of(),
                        join.isEmpty() ? Seeds.others(id, bootstrap) : join,
                        autopilot,
                        null)
                : Seeds.of(new Listed(id, advertise.toString()), bootstrap, join, autopilot);
        requireDataInPlace(options);
        Duration electionTimeout = options.get(
                Setting.ELECTION_TIMEOUT,
                text -> Setting.ELECTION_TIMEOUT.within(text, Quantities::duration));
        return new DaemonConfig(
                id,
                new Addresses(
                        listen,
                        advertise,
                        options.has(Setting.ADVERTISE),
                        metrics(options, listen)),
                data(options),
                seeds,
                new Timing(
                        electionTimeout,
                        heartbeat(options, electionTimeout),
                        options.get(
                                Setting.SLOW_WRITE,
                                text -> Setting.SLOW_WRITE.within(text, Quantities::duration))),
                leaderPriority(options),
                zone(options),
                new Limits(
                        size(options, Setting.SEGMENT_SIZE),
                        new SnapshotPolicy(
                                size(options, Setting.SNAPSHOT_LOG_SIZE),
                                options.get(Setting.SNAPSHOT_ENTRIES, DaemonConfig::entries)),
                        Math.toIntExact(size(options, Setting.MAX_REQUEST)),
                        StateBudget.of(
                                options.has(Setting.MAX_STATE)
                                        ? size(options, Setting.MAX_STATE)
                                        : 0,
                                Runtime.getRuntime().maxMemory()),
                        options.get(
                                Setting.HISTORY,
                                text -> Setting.HISTORY.within(text, Quantities::duration)),
                        Math.toIntExact(options.get(
                                Setting.MAX_TXN_OPS,
                                text -> Setting.MAX_TXN_OPS.within(text, Quantities::integer))),
                        options.get(
                                Setting.TOKEN_TTL,
                                text -> Setting.TOKEN_TTL.within(text, Quantities::duration))),
                new KeepLog(
                        options.get(
                                Setting.KEEP_LOG,
                                text -> Setting.KEEP_LOG.within(text, Quantities::duration)),
                        options.has(Setting.KEEP_LOG_SIZE)
                                ? size(options, Setting.KEEP_LOG_SIZE)
                                : 0),
                new Logging(
                        level(options),
                        options.choice(Setting.LOG_FORMAT, List.of(LogFormat.values())),
                        path(options, Setting.LOG_FILE)),
                new Markers(path(options, Setting.PID_FILE), path(options, Setting.READY_FILE)),
                housekeeping(options, listen, seeds),
                faultInjection(options, listen),
                options.isOn(Setting.ETCD),
                TlsConfig.of(options, id, advertise, mayBeOpen(options, listen)));
    }

    /**
     * Returns the address at which other nodes reach this node.
     *
     * <p>After the cluster has formed, this node's address in {@code --bootstrap} may become out of
     * date. If {@code --listen} names the same host but a different port, this method assumes that
     * the node has moved, and returns the {@code --listen} address. An explicit {@code --advertise}
     * always takes precedence, because the ports may differ on purpose (port forwarding).
     *
     * @param member whether this node already belongs to a cluster
     */
    public Endpoint address(boolean member) {
        Endpoint advertise = addresses.advertise;
        boolean moved = member
                && !addresses.advertised
                && listen().equals(new Endpoint(advertise.host(), listen().port()))
                && listen().port() != advertise.port();
        return moved ? listen() : advertise;
    }

    /**
     * Works like {@link #address}, but returns the {@code --listen} address if that is certainly
     * another one than that in {@code --bootstrap}. A clone of a machine keeps the original's list.
     */
    public Endpoint ownAddress(boolean member) {
        Endpoint address = address(member);
        return !addresses.advertised && Endpoint.areApart(address.toString(), listen().toString())
                ? listen()
                : address;
    }

    /**
     * Returns a warning if {@code --bootstrap} does not list this node where it runs, otherwise
     * null. The warning applies only to a node that does not belong to a cluster yet.
     */
    @Nullable
    public Advice bootstrapMismatch() {
        return address(false).equals(address(true))
                ? seeds.onlyJoins
                : Advice.of(
                        "--bootstrap lists " + id() + " at " + address(false)
                                + ", but the node listens on " + listen(),
                        "correct one of the two addresses, unless the port is forwarded");
    }

    /** Returns whether this is the node's id, or the name in its certificate. */
    public boolean isNamed(@Nullable String name) {
        return id.equals(name)
                || tls != null && tls.certificate().status().getName().equals(name);
    }

    public Endpoint listen() {
        return addresses.listen;
    }

    /** Resolves the address to bind. Throws ExitException if the host is unknown. */
    public InetSocketAddress bindAddress() {
        return new InetSocketAddress(host(listen()), listen().port());
    }

    /**
     * Returns why a node that does not belong to a cluster yet could never get into one, or null.
     */
    @Nullable
    public Advice obstacleToJoining() {
        if (!seeds.addresses().isEmpty() && !addresses.advertised()) {
            return LoopbackName.problem(listen(), host(listen()), seeds.addresses());
        }
        return seeds.addresses().isEmpty()
                ? Advice.of(
                        data + " is empty",
                        "use --bootstrap ID=HOST:PORT,... for a new cluster, or --join HOST:PORT")
                : null;
    }

    /** Parses the value of {@code --id}. */
    public static String id(SettingValues options) {
        return options.get(Setting.ID, text -> NodeId.parse(TypedText.strip(text)));
    }

    /** Parses the value of {@code --data}. */
    public static Path data(SettingValues options) {
        Path data = options.path(Setting.DATA);
        return options.get(Setting.DATA, _ -> FileNames.data(data));
    }

    /** Throws ExitException if the start would miss the node's data. */
    private static void requireDataInPlace(SettingValues options) {
        Path file = options.file();
        SettingValues.Given given = options.given(Setting.DATA);
        if (file != null && given != null && given.source() == SettingValues.Source.FILE) {
            Path data = data(options);
            options.get(
                    Setting.DATA, text -> FileNames.requireNotElsewhere(data, Path.of(text), file));
        }
    }

    public static @Nullable Path pidFile(SettingValues options) {
        return path(options, Setting.PID_FILE);
    }

    /** Parses the value of {@code --log-level}. */
    public static Level level(SettingValues options) {
        return options.choice(Setting.LOG_LEVEL, List.of(Level.values()));
    }

    /** Parses the value of {@code --leader-priority}. */
    public static int leaderPriority(SettingValues options) {
        return options.get(
                        Setting.LEADER_PRIORITY,
                        text -> Setting.LEADER_PRIORITY.within(text, Quantities::integer))
                .intValue();
    }

    /** Parses the value of {@code --zone}. Returns an empty string if there is none. */
    public static String zone(SettingValues options) {
        return options.has(Setting.ZONE) ? options.get(Setting.ZONE, DaemonConfig::zoneName) : "";
    }

    private static String zoneName(String text) {
        if (!NodeId.isValid(text)) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid zone",
                    "use up to 63 characters from A-Z a-z 0-9 . _ - and start with a"
                            + " letter or digit");
        }
        return text;
    }

    /** A node may serve anybody if no other machine can reach it, or if its operator says so. */
    private static boolean mayBeOpen(SettingValues options, Endpoint listen) {
        return options.isOn(Setting.INSECURE) || host(listen).isLoopbackAddress();
    }

    private static Endpoint advertise(
            SettingValues options, String id, Endpoint listen, List<Listed> bootstrap) {
        InetAddress host = host(listen);
        if (!TlsConfig.isOn(options) && !mayBeOpen(options, listen)) {
            throw ExitException.usage(
                    "connections to " + listen + " would be unencrypted",
                    "create certificates with raftctl tls init, and add --tls DIR",
                    "on a trusted network, you can pass --insecure instead");
        }
        Endpoint given = options.find(Setting.ADVERTISE, DaemonConfig::address);
        if (given == null && host.isAnyLocalAddress()) {
            throw ExitException.usage(
                    "other nodes cannot connect to the wildcard address " + listen,
                    "add --advertise HOST:" + listen.port());
        }
        if (given != null && isWildcard(given.host())) {
            throw ExitException.usage(
                    "--advertise " + given + " is a wildcard address",
                    "use the name or IP address at which other nodes reach this host");
        }
        String listed = bootstrap.stream()
                .filter(member -> member.node().equals(id))
                .map(Listed::address)
                .findFirst()
                .orElse(null);
        boolean autopilot = options.isOn(Setting.AUTOPILOT);
        boolean isOwnWord = given != null || listed == null
                ? autopilot || options.isOn(Setting.JOIN_ONLY)
                : autopilot && Endpoint.areApart(listed, listen.toString());
        if (bootstrap.isEmpty() || isOwnWord) {
            return given == null ? options.get(Setting.LISTEN, DaemonConfig::address) : given;
        }
        if (listed == null) {
            throw ExitException.usage(
                    "--bootstrap does not list this node, " + id,
                    "correct --id, or add " + id + "=" + (given == null ? listen : given)
                            + " to --bootstrap");
        }
        if (given != null && !HostPort.same(given.toString(), listed)) {
            throw ExitException.usage(
                    "--bootstrap lists " + id + " at " + listed + ", but --advertise is " + given,
                    "use the same address in both options");
        }
        return Endpoint.parse(listed);
    }

    /**
     * Returns whether fault injection is on. The feature is meant for test clusters, which usually
     * run without TLS. It is therefore allowed only if the node listens on a loopback address.
     */
    private static boolean faultInjection(SettingValues options, Endpoint listen) {
        boolean on = options.isOn(Setting.ENABLE_FAULT_INJECTION);
        if (on && !host(listen).isLoopbackAddress()) {
            throw ExitException.usage(
                    "--enable-fault-injection needs a loopback address, not " + listen,
                    "--listen 127.0.0.1:" + listen.port());
        }
        return on;
    }

    private static Housekeeping.Options housekeeping(
            SettingValues options, Endpoint listen, Seeds seeds) {
        Path file = path(options, Setting.ENDPOINTS_FILE);
        return new Housekeeping.Options(
                data(options),
                options.backupInterval(),
                file == null
                        ? null
                        : new EndpointsFile(
                                file,
                                listen.toString(),
                                seeds.addresses(),
                                TlsConfig.paths(options)));
    }

    private static @Nullable Endpoint metrics(SettingValues options, Endpoint listen) {
        Endpoint metrics = options.find(Setting.METRICS_LISTEN, Endpoint::parse);
        if (metrics == null) {
            return null;
        }
        if (metrics.https()) {
            throw ExitException.usage(
                    "--metrics-listen starts with https://, but the metrics port has no TLS",
                    "--metrics-listen " + metrics);
        }
        InetAddress host = host(Setting.METRICS_LISTEN, metrics);
        boolean overlaps =
                host.equals(host(listen)) || host.isAnyLocalAddress() || isWildcard(listen.host());
        if (overlaps && metrics.port() == listen.port()) {
            throw ExitException.usage(
                    "--metrics-listen " + metrics + " has the same port as --listen",
                    "give --metrics-listen a port of its own");
        }
        return metrics;
    }

    private static boolean isWildcard(String host) {
        return host.chars().allMatch(c -> c == '0' || c == '.' || c == ':');
    }

    private static InetAddress host(Endpoint listen) {
        return host(Setting.LISTEN, listen);
    }

    private static InetAddress host(Setting setting, Endpoint endpoint) {
        try {
            return InetAddress.getByName(endpoint.host());
        } catch (UnknownHostException e) {
            throw ExitException.usage(
                    setting.flag() + " " + endpoint + ": unknown host " + endpoint.host(),
                    "use a name or an IP address of this machine");
        }
    }

    private static Endpoint address(String text) {
        return Endpoint.parseStored(Endpoint.parse(text).toString());
    }

    private static List<Listed> members(String text) {
        List<Listed> members = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (String part : TypedText.items(text)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw new InvalidInputException(
                        part.isEmpty() && !text.isBlank()
                                ? "'" + text + "' has an empty item"
                                : "'" + part + "' is not of the form ID=HOST:PORT",
                        "a list such as n1=10.0.0.1:7001,n2=10.0.0.2:7001,n3=10.0.0.3:7001");
            }
            String node = NodeId.parse(part.substring(0, equals));
            String address = address(part.substring(equals + 1)).toString();
            if (!taken.add(node)) {
                throw new InvalidInputException(
                        node + " is listed twice", "give each node its own id");
            }
            if (!taken.add(HostPort.canonical(address))) {
                throw new InvalidInputException(
                        address + " is listed twice", "give each node its own address");
            }
            members.add(new Listed(node, address));
        }
        if (members.size() > MAX_MEMBERS) {
            throw new InvalidInputException(
                    "too many nodes: " + members.size(), "list at most " + MAX_MEMBERS);
        }
        return List.copyOf(members);
    }

    private static Duration heartbeat(SettingValues options, Duration electionTimeout) {
        // Duration.dividedBy would initialize BigDecimal, which creates 2 MiB of garbage.
        Duration most = Duration.ofNanos(electionTimeout.toNanos() / 3);
        if (!options.has(Setting.HEARTBEAT)) {
            Duration usual = options.get(Setting.HEARTBEAT, Quantities::duration);
            return usual.compareTo(most) < 0 ? usual : most;
        }
        return options.get(Setting.HEARTBEAT, text -> {
            Duration heartbeat = Quantities.duration(text);
            if (heartbeat.isZero() || heartbeat.compareTo(most) > 0) {
                throw new InvalidInputException(
                        "'" + text + "' is out of range",
                        "use a value from 1ms to " + most.toMillis()
                                + "ms (a third of the election timeout)");
            }
            return heartbeat;
        });
    }

    private static Long entries(String text) {
        long entries = Quantities.integer(text);
        if (entries < 1) {
            throw new InvalidInputException("'" + text + "' is out of range", "use 1 or more");
        }
        return entries;
    }

    private static long size(SettingValues options, Setting setting) {
        return options.get(setting, text -> setting.within(text, Quantities::bytes));
    }

    /** Parses an optional setting that names a file. */
    public static @Nullable Path path(SettingValues options, Setting setting) {
        return options.has(setting) ? options.path(setting) : null;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}
