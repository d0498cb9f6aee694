package io.raftd;

import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.SnapshotPolicy;
import io.raftd.node.StateBudget;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The daemon's configuration, parsed and validated.
 *
 * @param data the data directory
 * @param faultInjection whether clients may inject faults into the node
 */
record DaemonConfig(
        String id,
        Addresses addresses,
        Path data,
        Seeds seeds,
        Timing timing,
        Limits limits,
        Logging logging,
        Markers markers,
        boolean faultInjection) {

    private static final int MAX_ADDRESS = 255;
    private static final int MAX_MEMBERS = 64;

    /**
     * The node's own addresses.
     *
     * @param listen the address to bind
     * @param advertise the configured address at which other nodes reach this node
     * @param advertised whether {@code --advertise} was given
     */
    record Addresses(Endpoint listen, Endpoint advertise, boolean advertised) {}

    /**
     * The peers to contact if this node has no data yet and must form or join a cluster. At least
     * one of the two lists is empty.
     *
     * @param bootstrap all nodes of a new cluster
     * @param join nodes of the existing cluster that this node is to join
     */
    record Seeds(List<Listed> bootstrap, List<Endpoint> join) {}

    record Timing(Duration electionTimeout, Duration heartbeat) {}

    /**
     * The size limits of the log, of requests and of the replicated state.
     *
     * @param segmentSize the size of a log file, in bytes
     * @param maxRequest the maximum size of a key plus its value, in bytes
     */
    record Limits(long segmentSize, SnapshotPolicy snapshots, int maxRequest, StateBudget state) {}

    record Logging(Level level, LogFormat format) {}

    /** The optional files that exist only while the node runs. */
    record Markers(@Nullable Path pidFile, @Nullable Path readyFile) {}

    /** Parses and validates the settings. Throws ExitException for the first invalid setting. */
    static DaemonConfig of(SettingValues options) {
        String id = options.get(Setting.ID, NodeId::parse);
        Endpoint listen = options.get(Setting.LISTEN, Endpoint::parse);
        List<Listed> bootstrap = orEmpty(options.find(Setting.BOOTSTRAP, DaemonConfig::members));
        List<Endpoint> join = orEmpty(options.find(Setting.JOIN, Endpoint::parseList));
        if (!bootstrap.isEmpty() && !join.isEmpty()) {
            throw ExitException.usage(
                    "--bootstrap and --join: a node is born with its cluster, or joins one");
        }
        Endpoint advertise = advertise(options, id, listen, bootstrap);
        Duration electionTimeout = options.get(
                Setting.ELECTION_TIMEOUT,
                text -> Setting.ELECTION_TIMEOUT.within(text, Quantities::duration));
        return new DaemonConfig(
                id,
                new Addresses(listen, advertise, options.has(Setting.ADVERTISE)),
                options.get(Setting.DATA, FileNames::data),
                new Seeds(bootstrap, join),
                new Timing(electionTimeout, heartbeat(options, electionTimeout)),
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
                                Runtime.getRuntime().maxMemory())),
                new Logging(
                        options.get(Setting.LOG_LEVEL, DaemonConfig::level),
                        options.get(Setting.LOG_FORMAT, LogFormat::parse)),
                new Markers(
                        options.find(Setting.PID_FILE, DaemonConfig::path),
                        options.find(Setting.READY_FILE, DaemonConfig::path)),
                faultInjection(options, listen));
    }

    /**
     * Returns the address at which other nodes reach this node.
     *
     * <p>Once this node belongs to a cluster, the address that {@code --bootstrap} lists for the
     * node may be out of date. If {@code --listen} has the same host as that address but a
     * different port, the node is assumed to have moved to the {@code --listen} port. An explicit
     * {@code --advertise} always takes precedence, because the ports may differ on purpose (port
     * forwarding).
     *
     * @param member whether this node already belongs to a cluster
     */
    Endpoint address(boolean member) {
        Endpoint advertise = addresses.advertise;
        boolean moved = member
                && !addresses.advertised
                && listen().host().equals(advertise.host())
                && listen().port() != advertise.port();
        return moved ? listen() : advertise;
    }

    Endpoint listen() {
        return addresses.listen;
    }

    /** Resolves the address to bind. Throws ExitException if the host is unknown. */
    InetSocketAddress bindAddress() {
        return new InetSocketAddress(host(listen()), listen().port());
    }

    /**
     * Returns an error message if neither {@code --bootstrap} nor {@code --join} is set, otherwise
     * null. The error applies only to a node that does not belong to a cluster yet.
     */
    @Nullable
    String missingSeeds() {
        return seeds.bootstrap.isEmpty() && seeds.join.isEmpty()
                ? "--data " + data + " holds no cluster's data:"
                        + " say --bootstrap to found a cluster, or --join to be admitted to one"
                : null;
    }

    /** Parses the value of {@code --log-level}. */
    static Level level(String text) {
        for (Level level : Level.values()) {
            if (level.name().equalsIgnoreCase(text)) {
                return level;
            }
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not one of error, warn, info, debug, trace");
    }

    private static Endpoint advertise(
            SettingValues options, String id, Endpoint listen, List<Listed> bootstrap) {
        InetAddress host = host(listen);
        if (!host.isLoopbackAddress() && !options.isOn(Setting.INSECURE)) {
            throw ExitException.usage("--listen " + listen
                    + " is reached from beyond this machine and nothing is encrypted:"
                    + " listen on 127.0.0.1, or say --insecure");
        }
        Endpoint given = options.find(Setting.ADVERTISE, DaemonConfig::address);
        if (given == null && host.isAnyLocalAddress()) {
            throw ExitException.usage("--listen " + listen
                    + " is no address to be reached at: say --advertise HOST:PORT as well");
        }
        if (given != null && isWildcard(given.host())) {
            throw ExitException.usage("--advertise " + given + " is no address to be reached at");
        }
        if (bootstrap.isEmpty()) {
            return given == null ? listen : given;
        }
        String listed = bootstrap.stream()
                .filter(member -> member.node().equals(id))
                .map(Listed::address)
                .findFirst()
                .orElseThrow(
                        () -> ExitException.usage("--bootstrap does not list this node, " + id));
        if (given != null && !given.toString().equals(listed)) {
            throw ExitException.usage(
                    "--bootstrap lists " + id + " at " + listed + ", --advertise says " + given);
        }
        return Endpoint.parse(listed);
    }

    /**
     * Allows fault injection only on the loopback interface, because requests are not
     * authenticated.
     */
    private static boolean faultInjection(SettingValues options, Endpoint listen) {
        boolean on = options.isOn(Setting.ENABLE_FAULT_INJECTION);
        if (on && !host(listen).isLoopbackAddress()) {
            throw ExitException.usage("--enable-fault-injection is for the loopback interface, and"
                    + " --listen " + listen + " is reached from beyond it");
        }
        return on;
    }

    private static boolean isWildcard(String host) {
        return host.equals("0.0.0.0") || host.equals("::") || host.equals("0:0:0:0:0:0:0:0");
    }

    private static InetAddress host(Endpoint endpoint) {
        try {
            return InetAddress.getByName(endpoint.host());
        } catch (UnknownHostException e) {
            throw ExitException.usage("--listen " + endpoint + ": unknown host " + endpoint.host());
        }
    }

    private static Endpoint address(String text) {
        if (text.length() > MAX_ADDRESS) {
            throw new IllegalArgumentException(
                    "address of " + text.length() + " characters > " + MAX_ADDRESS);
        }
        return Endpoint.parse(text);
    }

    private static List<Listed> members(String text) {
        List<Listed> members = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw new IllegalArgumentException("'" + part + "' is not ID=HOST:PORT");
            }
            String node = NodeId.parse(part.substring(0, equals).strip());
            String address = address(part.substring(equals + 1).strip()).toString();
            if (!taken.add(node)) {
                throw new IllegalArgumentException(node + " is listed twice");
            }
            if (!taken.add(address)) {
                throw new IllegalArgumentException(address + " is listed twice");
            }
            members.add(new Listed(node, address));
        }
        if (members.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException(members.size() + " nodes > " + MAX_MEMBERS);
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
                throw new IllegalArgumentException("'" + text
                        + "' is not above 0 and at most a third of the election timeout of "
                        + electionTimeout.toMillis() + "ms");
            }
            return heartbeat;
        });
    }

    private static Long entries(String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException("'" + text + "' is not a number from 1");
        }
        return Long.valueOf(text);
    }

    private static long size(SettingValues options, Setting setting) {
        return options.get(setting, text -> setting.within(text, Quantities::bytes));
    }

    private static Path path(String text) {
        return FileNames.parse(text).toAbsolutePath();
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}
