package io.raftd.config;

import io.raftd.protocol.wire.SettingInfo.Agreement;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Spelling;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The daemon's settings. Each setting can be given as a command-line flag, or under the same name
 * in the configuration file.
 */
public enum Setting {
    ID("NAME", null, "The name of this node in the cluster."),
    LISTEN(
            "HOST:PORT",
            null,
            "The address at which this node accepts connections from other"
                    + " nodes and clients."),
    ADVERTISE(
            "HOST:PORT",
            null,
            "The address that other nodes and clients use to reach this"
                    + " node. Set it if that address differs from the --listen address."),
    DATA("DIR", null, "The data directory of this node. It is created if it is missing."),
    BOOTSTRAP(
            "ID=HOST:PORT,...",
            null,
            "The nodes of a new cluster. Give all of them the same list. The cluster forms once"
                    + " they are all up. You can keep this setting afterwards: if a listed node is"
                    + " already in a cluster, a node without data waits to be added to that"
                    + " cluster."),
    JOIN(
            "HOST:PORT,...",
            null,
            "Join an existing cluster through the nodes at these addresses. A node without data"
                    + " waits until `raftctl member add` or the autopilot adds it."),
    JOIN_ONLY(
            null,
            null,
            "Never create a cluster, and use the addresses in --bootstrap only to join one. This"
                    + " option is always on when a node starts from its stored settings."),
    AUTOPILOT(
            null,
            null,
            "Let the cluster add this node automatically, and repair it after a lost disk, a"
                    + " damaged log or a change of address. The leader needs this setting too. With"
                    + " --autopilot, --bootstrap need not list this node."),
    TLS(
            "DIR",
            null,
            "Require TLS, with the files ca.crt, tls.crt and tls.key in DIR. The node"
                    + " rereads these files every 10s and on SIGHUP."),
    CACERT(
            "FILE",
            null,
            "Read the trusted certificate authorities from FILE instead of from"
                    + " ca.crt in the --tls directory."),
    CERT(
            "FILE",
            null,
            "Read the node's certificate from FILE instead of from tls.crt in the"
                    + " --tls directory."),
    KEY(
            "FILE",
            null,
            "Read the node's private key from FILE instead of from tls.key in the"
                    + " --tls directory."),
    PEER_CACERT(
            "FILE",
            null,
            "Verify other nodes against the certificate authorities in FILE. --cacert then applies"
                    + " only to clients."),
    PEER_CERT(
            "FILE",
            null,
            "Present the certificate in FILE to other nodes. --cert is then presented only to"
                    + " clients."),
    PEER_KEY("FILE", null, "The private key of --peer-cert."),
    LOCAL_TLS(
            "DIR",
            null,
            "Make raftctl on this machine use the ca.crt, tls.crt and tls.key in DIR,"
                    + " for example for backups and health checks. Set it if the node's own"
                    + " certificate cannot be used as a client certificate."),
    TLS_MIN_VERSION(
            "VERSION",
            "1.2",
            "The oldest version of TLS that clients may use: 1.2 or 1.3. Nodes and raftctl"
                    + " always use 1.3."),
    CLIENT_CERTS(
            "MODE",
            "required",
            "Whether clients need a certificate: required or optional. With optional, a client that"
                    + " has no certificate needs a password. Until you run 'raftctl auth enable',"
                    + " the node refuses such clients, unless it listens on a loopback address or"
                    + " runs with --insecure."),
    TOKEN_TTL(
            "DURATION",
            "0",
            "0",
            "8760h",
            "How long an etcd client's login token is valid for new calls. 0 means until the"
                    + " password changes. Unlike in etcd, calls do not extend this time, so set it"
                    + " only if all clients log in again automatically."),
    ACCEPT_PLAIN(
            null,
            null,
            "Also accept connections without TLS. Unless authentication is on, these connections"
                    + " have full access, so use this setting only while you move a running cluster"
                    + " to TLS."),
    INSECURE(
            null,
            null,
            "Allow the node to run without TLS on a non-loopback address, or on a data directory"
                    + " that was used with TLS before. Connections are then not encrypted. With"
                    + " --client-certs optional, this option also gives clients without a"
                    + " certificate full access while authentication is off."),
    ELECTION_TIMEOUT(
            "DURATION",
            "1s",
            "20ms",
            "10m",
            "How long a node waits to hear from a leader before it starts an"
                    + " election. Each wait is random, between this value and twice this"
                    + " value."),
    HEARTBEAT(
            "DURATION",
            "100ms",
            "The time between heartbeats of a leader. It must be at most a third of the"
                    + " election timeout."),
    LEADER_PRIORITY(
            "NUMBER",
            "50",
            "0",
            "100",
            "This node's priority for leadership. The leader transfers leadership to a voter with a"
                    + " higher priority once that voter has been up to date for ten seconds. A node"
                    + " with priority 0 becomes leader only if no other node can. The node reloads"
                    + " this setting on SIGHUP."),
    ZONE(
            "NAME",
            null,
            "The failure domain of this node, such as its rack or data centre. raftctl then reports"
                    + " whether the cluster survives the loss of each zone. The node reloads this"
                    + " setting on SIGHUP."),
    SLOW_WRITE(
            "DURATION",
            "100ms",
            "1ms",
            "1h",
            "If a write takes longer than this, the leader records an event of the type"
                    + " slow_write. The event names the slowest step."),
    SEGMENT_SIZE("SIZE", "64MiB", "64KiB", "1GiB", "The size of each file of the Raft log."),
    SNAPSHOT_LOG_SIZE(
            "SIZE",
            "256MiB",
            "64KiB",
            "1024GiB",
            "Take a snapshot after the log has grown by this size."),
    SNAPSHOT_ENTRIES(
            "NUMBER",
            "1000000",
            "Take a snapshot after the log has grown by this many" + " entries."),
    KEEP_LOG(
            "DURATION",
            "24h",
            "0s",
            "3650d",
            "Keep an older snapshot and the log after it for this long, so that `raftctl snapshot"
                    + " save` can go back to any moment in that time. 0s keeps nothing."),
    KEEP_LOG_SIZE(
            "SIZE",
            null,
            "1MiB",
            "1024GiB",
            "The size limit of the files that --keep-log keeps. The default is the size of four"
                    + " snapshots plus 8GiB, or less on a small disk. When the disk runs low on"
                    + " space, the node deletes these files first."),
    MAX_REQUEST("SIZE", "1536KiB", "1KiB", "7MiB", "The size limit for a key plus its value."),
    MAX_TXN_OPS(
            "COUNT",
            "128",
            "128",
            "4096",
            "The maximum number of conditions in a transaction, and of operations in each of its"
                    + " branches. Give all nodes the same value."),
    MAX_STATE(
            "SIZE",
            null,
            "1MiB",
            "1024GiB",
            "The memory limit for keys, values and client sessions. The smallest limit"
                    + " of any member applies to the whole cluster. The default is also the"
                    + " maximum: (Java heap - 24MiB) * 3/8. That leaves space for a second copy of"
                    + " the data during a snapshot or a restore."),
    HISTORY(
            "DURATION",
            "10m",
            "0",
            "720h",
            "How long to keep changes for watches and for reads at an old revision, if there is"
                    + " enough space. The history may use a quarter of the spare disk space, up to"
                    + " 8 GiB. The leader's value applies to the whole cluster."),
    ETCD(null, "true", "Serve etcd's v3 API on the node's port. Set it to false to turn this off."),
    METRICS_LISTEN(
            "HOST:PORT",
            null,
            "Serve /metrics, /livez and /readyz at this address, over plain HTTP. A non-loopback"
                    + " address is allowed even without --insecure,"
                    + " because the responses contain no keys or values."),
    LOG_LEVEL(
            "LEVEL",
            "info",
            "One of error, warn, info, debug or trace. The node reloads this"
                    + " setting on SIGHUP."),
    LOG_FORMAT("FORMAT", "text", "The format of the log messages: text or json."),
    LOG_FILE(
            "FILE",
            null,
            "Append log messages to this file instead of stderr. At 8MiB, the node"
                    + " renames it to FILE.old and starts a new one. For a node that runs in the"
                    + " background, the default is raftd.log in the data directory."),
    ENDPOINTS_FILE(
            "FILE",
            null,
            "Write the cluster's addresses and the paths of the TLS files to this file, so"
                    + " that raftctl on this machine can find the cluster. Every user can read"
                    + " the file. By default, raftctl looks for it at /run/raftd/raftctl.toml."),
    PID_FILE("FILE", null, "Write the process id to this file. The file is removed on exit."),
    READY_FILE(
            "FILE",
            null,
            "Write the line 'raftd ready ...' to this file when the node has"
                    + " started. The file is removed on exit."),
    ENABLE_FAULT_INJECTION(
            null,
            null,
            "Let clients inject faults such as network partitions. The test clusters of"
                    + " 'raftctl playground' and 'raftctl drill' use this setting. The node"
                    + " must listen on a loopback address.");

    /** The names that etcd and Consul use for the same settings. */
    private static final Map<String, Setting> FOREIGN_NAMES = Map.ofEntries(
            Map.entry("name", ID),
            Map.entry("node", ID),
            Map.entry("node-id", ID),
            Map.entry("bind", LISTEN),
            Map.entry("port", LISTEN),
            Map.entry("initial-cluster", BOOTSTRAP),
            Map.entry("retry-join", JOIN),
            Map.entry("listen-metrics-urls", METRICS_LISTEN),
            Map.entry("log-outputs", LOG_FILE),
            Map.entry("snapshot-count", SNAPSHOT_ENTRIES),
            Map.entry("client-cert-auth", CLIENT_CERTS),
            Map.entry("auth-token-ttl", TOKEN_TTL),
            Map.entry("quota-backend-bytes", MAX_STATE),
            Map.entry("trusted-ca-file", CACERT),
            Map.entry("cert-file", CERT),
            Map.entry("key-file", KEY),
            Map.entry("peer-trusted-ca-file", PEER_CACERT),
            Map.entry("peer-cert-file", PEER_CERT),
            Map.entry("peer-key-file", PEER_KEY));

    private final @Nullable String parameter;
    private final @Nullable String fallback;
    private final @Nullable String min;
    private final @Nullable String max;
    private final String description;

    /** Defines a setting without bounds. A null {@code parameter} makes it an on/off switch. */
    Setting(@Nullable String parameter, @Nullable String fallback, String description) {
        this(parameter, fallback, null, null, description);
    }

    /** Defines a duration or size that must be between {@code min} and {@code max}, inclusive. */
    Setting(
            @Nullable String parameter,
            @Nullable String fallback,
            @Nullable String min,
            @Nullable String max,
            String description) {
        this.parameter = parameter;
        this.fallback = fallback;
        this.min = min;
        this.max = max;
        this.description = description;
    }

    /** Returns whether all members of a cluster need the same value. raftctl compares them. */
    Agreement agreement() {
        return switch (this) {
            // Otherwise the same write succeeds or fails, depending on the node that gets it.
            case MAX_REQUEST, MAX_TXN_OPS -> Agreement.MUST;
            // Otherwise the cluster behaves differently from node to node, or from leader to
            // leader. The timers cannot be a MUST, because changing them takes one node at a time.
            case ELECTION_TIMEOUT,
                    HEARTBEAT,
                    HISTORY,
                    AUTOPILOT,
                    ETCD,
                    CLIENT_CERTS,
                    TOKEN_TTL,
                    TLS_MIN_VERSION -> Agreement.SHOULD;
            default -> Agreement.OWN;
        };
    }

    /** Returns whether a running node takes over a new value on SIGHUP. */
    boolean reloads() {
        return this == LOG_LEVEL || this == LEADER_PRIORITY || this == ZONE;
    }

    /** Returns the key in the configuration file. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the setting that a mistyped key or flag probably means, or null. */
    static @Nullable Setting similarTo(String word) {
        Map<String, Setting> known = new TreeMap<>(FOREIGN_NAMES);
        for (Setting setting : values()) {
            known.put(setting.key(), setting);
        }
        String closest = Spelling.closest(word, known.keySet());
        return closest == null ? null : known.get(closest);
    }

    public boolean isPath() {
        return "DIR".equals(parameter) || "FILE".equals(parameter);
    }

    boolean isList() {
        return parameter != null && parameter.endsWith(",...");
    }

    public String flag() {
        return "--" + key();
    }

    @Nullable
    String parameter() {
        return parameter;
    }

    /** Returns the default value, or null if there is none. */
    @Nullable
    String fallback() {
        return fallback;
    }

    /**
     * Returns the allowed range, such as {@code 64KiB to 1GiB}, or null if there is no fixed range.
     */
    @Nullable
    String bounds() {
        return min == null ? null : min + " to " + max;
    }

    /** Parses a value. Throws InvalidInputException if it is out of range. */
    <T extends Comparable<T>> T within(String text, Function<String, T> parser) {
        T value = parser.apply(text);
        if (min != null && value.compareTo(parser.apply(min)) < 0
                || max != null && value.compareTo(parser.apply(max)) > 0) {
            throw new InvalidInputException(
                    "'" + text + "' is out of range", "use a value from " + bounds());
        }
        return value;
    }

    String description() {
        return description;
    }
}
