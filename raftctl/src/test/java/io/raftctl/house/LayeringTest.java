package io.raftctl.house;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNCHRONIZED;
import static com.tngtech.archunit.core.domain.JavaModifier.VOLATILE;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.sun.source.tree.SynchronizedTree;
import com.sun.source.util.TreeScanner;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.raftctl.cli.CodedException;
import io.raftctl.cli.LockFence;
import io.raftctl.cli.SystemTerminal;
import io.raftctl.cli.Verb;
import io.raftctl.house.Sources.Source;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks the dependencies of the compiled production classes in all modules. The rules say which
 * layers and libraries each layer may use, and they forbid cycles. Further rules ensure that the
 * code that runs in the simulator is deterministic.
 *
 * <p>A layer is a direct subpackage of {@code io.raftd} or {@code io.raftctl}, together with the
 * packages below it. Further layers are the two root packages, {@link #WORK}, {@link #SHARES},
 * {@link #TIMELINE} and {@link #DASHBOARD_UI}. A verb package implements subcommands of raftctl.
 */
@Tag("slow")
class LayeringTest {
    private static final String RAFT = "io.raftd.raft";
    private static final String NODE = "io.raftd.node";
    private static final String STORAGE = "io.raftd.storage";
    private static final String TRANSPORT = "io.raftd.transport";
    private static final String KV = "io.raftd.kv";
    private static final String SERVER = "io.raftd.server";
    private static final String METRICS = "io.raftd.metrics";
    private static final String MONITORING = "io.raftd.monitoring";
    private static final String CONFIG = "io.raftd.config";
    private static final String LOGGING = "io.raftd.logging";
    private static final String HOST = "io.raftd.host";
    private static final String DISK = "io.raftd.disk";
    private static final String TRACE = "io.raftd.trace";
    private static final String TRACE_VERBS = "io.raftctl.keys.trace";
    private static final String DAEMON = "io.raftd";
    private static final String ASSEMBLY = "io.raftd.assembly";
    private static final String FILES = "io.raftd.files";
    private static final String PROTOCOL = "io.raftd.protocol";
    private static final String CLIENT = "io.raftd.client";
    private static final String UNITS = "io.raftd.units";
    private static final String KEYS = "io.raftd.keys";
    private static final String ETCD = "io.raftd.etcd";
    private static final String IMPORT = "io.raftctl.backup.etcd";
    private static final String WATCH = "io.raftd.watch";
    private static final String CLIENTS = "io.raftctl.health.clients";
    private static final String SHARES = "io.raftd.capacity.clients";
    private static final String CAPACITY = "io.raftd.capacity";
    private static final String WORK = "io.raftd.capacity.work";
    private static final String READ = "io.raftd.read";
    private static final String ACCOUNTS = "io.raftd.accounts";
    private static final String QUORUM = "io.raftd.quorum";
    private static final String NAMES = "io.raftd.names";
    private static final String TEXT = "io.raftd.text";
    private static final String TLS = "io.raftd.tls";
    private static final String SECURITY = "io.raftd.security";
    private static final String TLS_VERBS = "io.raftctl.access.tls";
    private static final String SIGNALS = "io.raftd.signals";
    private static final String RAFTCTL = "io.raftctl";
    private static final String CLI = "io.raftctl.cli";
    private static final String OUTPUT = "io.raftctl.cli.output";
    private static final String OFFLINE = "io.raftctl.storage.files";
    private static final String ENTRIES = "io.raftctl.storage.entries";
    private static final String STORAGE_ERRORS = "io.raftctl.storage";
    private static final String REMOTE = "io.raftctl.storage.remote";
    private static final String MANY_KEYS = "io.raftctl.storage.keys";
    private static final String CLUSTER = "io.raftctl.cluster";
    private static final String DIAGNOSIS = "io.raftctl.cluster.diagnosis";
    private static final String VIEW = "io.raftctl.cluster.view";
    private static final String BENCH = "io.raftctl.lab.bench";
    private static final String DASHBOARD = "io.raftctl.dashboard";
    private static final String DOCTOR = "io.raftctl.health.doctor";
    private static final String DRILL = "io.raftctl.lab.drill";
    private static final String EVENTS = "io.raftctl.health.events";
    private static final String TIMELINE = "io.raftctl.cluster.timeline";
    private static final String INSPECT = "io.raftctl.health.inspect";
    private static final String LOCK = "io.raftctl.keys.lock";
    private static final String LOG = "io.raftctl.log";
    private static final String MEMBER = "io.raftctl.members";
    private static final String PLAYGROUND = "io.raftctl.lab.playground";
    private static final String PROCESS = "io.raftctl.cli.process";
    private static final String RECOVER = "io.raftctl.backup.recover";
    private static final String SHELL = "io.raftctl.shell";
    private static final String PAST = "io.raftctl.storage.past";
    private static final String SNAPSHOT = "io.raftctl.backup.snapshot";
    private static final String KV_VERBS = "io.raftctl.keys.kv";

    /** The layer of all dashboard subpackages. They draw the screen and handle key presses. */
    private static final String DASHBOARD_UI = "io.raftctl.dashboard.*";

    /**
     * Maps each layer to the layers it may use. Verb packages are covered by the next two fields.
     * Every layer except the Raft core may also use {@link #TEXT}, {@link #NAMES},
     * {@link #CAPACITY}, {@link #QUORUM} and {@link #KEYS}.
     */
    private static final Map<String, Set<String>> LAYERS = Map.ofEntries(
            Map.entry(RAFT, Set.of()),
            Map.entry(METRICS, Set.of(PROTOCOL)),
            Map.entry(MONITORING, Set.of(NODE, METRICS, PROTOCOL)),
            Map.entry(NODE, Set.of(RAFT, WORK, METRICS, FILES)),
            Map.entry(STORAGE, Set.of(RAFT, NODE, METRICS, FILES)),
            Map.entry(TRACE, Set.of(RAFT, NODE, PROTOCOL)),
            Map.entry(
                    TRANSPORT, Set.of(SHARES, TRACE, SECURITY, TLS, RAFT, NODE, METRICS, PROTOCOL)),
            Map.entry(ACCOUNTS, Set.of()),
            Map.entry(KV, Set.of(ACCOUNTS, RAFT, NODE, WORK, FILES)),
            Map.entry(
                    SERVER,
                    Set.of(
                            ACCOUNTS, SHARES, WATCH, WORK, READ, SECURITY, TLS, RAFT, NODE, KV,
                            METRICS, FILES, PROTOCOL)),
            Map.entry(
                    ASSEMBLY,
                    Set.of(
                            SHARES,
                            DISK,
                            WORK,
                            SECURITY,
                            RAFT,
                            NODE,
                            STORAGE,
                            TRANSPORT,
                            TRACE,
                            KV,
                            SERVER,
                            METRICS,
                            MONITORING,
                            FILES,
                            PROTOCOL)),
            Map.entry(
                    DAEMON,
                    Set.of(
                            ASSEMBLY,
                            SHARES,
                            CONFIG,
                            LOGGING,
                            HOST,
                            DISK,
                            ETCD,
                            WATCH,
                            WORK,
                            SECURITY,
                            TLS,
                            RAFT,
                            NODE,
                            STORAGE,
                            TRANSPORT,
                            TRACE,
                            KV,
                            SERVER,
                            METRICS,
                            MONITORING,
                            FILES,
                            PROTOCOL,
                            UNITS,
                            SIGNALS)),
            Map.entry(
                    CONFIG,
                    Set.of(LOGGING, SERVER, SECURITY, TLS, RAFT, NODE, FILES, PROTOCOL, UNITS)),
            Map.entry(LOGGING, Set.of(PROTOCOL)),
            Map.entry(
                    HOST,
                    Set.of(
                            CONFIG, LOGGING, SIGNALS, STORAGE, TRANSPORT, TLS, FILES, PROTOCOL,
                            UNITS)),
            Map.entry(DISK, Set.of(RAFT, NODE, METRICS, LOGGING)),
            Map.entry(TEXT, Set.of()),
            Map.entry(KEYS, Set.of()),
            Map.entry(NAMES, Set.of()),
            Map.entry(QUORUM, Set.of()),
            Map.entry(SHARES, Set.of(SECURITY, TLS, PROTOCOL)),
            Map.entry(WORK, Set.of()),
            Map.entry(CAPACITY, Set.of()),
            Map.entry(READ, Set.of(KV, WORK, PROTOCOL)),
            Map.entry(WATCH, Set.of(KV, WORK)),
            Map.entry(
                    ETCD,
                    Set.of(
                            SHARES,
                            SERVER,
                            WATCH,
                            WORK,
                            READ,
                            TRANSPORT,
                            SECURITY,
                            TLS,
                            RAFT,
                            NODE,
                            KV,
                            FILES,
                            PROTOCOL,
                            METRICS,
                            MONITORING)),
            Map.entry(TLS, Set.of(FILES)),
            Map.entry(SECURITY, Set.of(ACCOUNTS, RAFT, PROTOCOL, TLS)),
            Map.entry(UNITS, Set.of()),
            Map.entry(SIGNALS, Set.of()),
            Map.entry(FILES, Set.of()),
            Map.entry(PROTOCOL, Set.of()),
            Map.entry(CLIENT, Set.of(TLS, PROTOCOL)),
            Map.entry(OUTPUT, Set.of()),
            Map.entry(CLI, Set.of(TLS, PROTOCOL, CLIENT, OUTPUT, FILES, UNITS, SIGNALS)),
            Map.entry(STORAGE_ERRORS, Set.of(PROTOCOL, CLI)),
            Map.entry(
                    ENTRIES,
                    Set.of(STORAGE_ERRORS, ACCOUNTS, RAFT, NODE, STORAGE, KV, PROTOCOL, CLI)),
            Map.entry(
                    OFFLINE,
                    Set.of(
                            STORAGE_ERRORS,
                            ENTRIES,
                            ACCOUNTS,
                            RAFT,
                            NODE,
                            STORAGE,
                            KV,
                            WORK,
                            FILES,
                            PROTOCOL,
                            CLI)),
            Map.entry(TIMELINE, Set.of()),
            Map.entry(VIEW, Set.of(TIMELINE, CLIENT, PROTOCOL)),
            Map.entry(DIAGNOSIS, Set.of(VIEW, TIMELINE, CLIENT, PROTOCOL, OUTPUT, FILES, TLS)),
            Map.entry(PROCESS, Set.of(CLI, FILES, PROTOCOL, SIGNALS)),
            Map.entry(
                    DASHBOARD_UI,
                    Set.of(
                            PROTOCOL, CLIENT, OUTPUT, TIMELINE, LOCK, LOG, CLUSTER, DIAGNOSIS, VIEW,
                            CLI, KV_VERBS, CLIENTS, UNITS)));

    /** The layers that every verb package may use. */
    private static final Set<String> FOR_ALL_VERBS = Set.of(
            TLS,
            CLI,
            OUTPUT,
            CLUSTER,
            MANY_KEYS,
            STORAGE_ERRORS,
            DIAGNOSIS,
            VIEW,
            PROCESS,
            CLIENT,
            PROTOCOL,
            FILES,
            UNITS);

    /** Maps a verb package to the layers it may use in addition to {@link #FOR_ALL_VERBS}. */
    private static final Map<String, Set<String>> FOR_SOME_VERBS = Map.ofEntries(
            Map.entry(BENCH, Set.of(PLAYGROUND)),
            Map.entry(
                    DASHBOARD,
                    Set.of(
                            DASHBOARD_UI,
                            SHELL,
                            EVENTS,
                            TIMELINE,
                            LOCK,
                            LOG,
                            ENTRIES,
                            REMOTE,
                            KV_VERBS,
                            CLIENTS)),
            Map.entry("io.raftctl.health.debug", Set.of(EVENTS, TIMELINE)),
            Map.entry(DOCTOR, Set.of(EVENTS, TIMELINE, PLAYGROUND)),
            Map.entry(DRILL, Set.of(PLAYGROUND, ENTRIES, REMOTE)),
            Map.entry(EVENTS, Set.of(TIMELINE, OFFLINE)),
            Map.entry(KV_VERBS, Set.of(ENTRIES, OFFLINE, REMOTE, PAST)),
            Map.entry(IMPORT, Set.of(ACCOUNTS, ETCD, OFFLINE, PAST, KV)),
            Map.entry(INSPECT, Set.of(EVENTS, "io.raftctl.health.status")),
            Map.entry(MEMBER, Set.of(INSPECT)),
            Map.entry("io.raftctl.members.leader", Set.of(MEMBER)),
            Map.entry("io.raftctl.members.readlease", Set.of(MEMBER)),
            Map.entry(LOG, Set.of(ENTRIES, OFFLINE, REMOTE, PAST, EVENTS, TIMELINE)),
            Map.entry("io.raftctl.log.undo", Set.of(ENTRIES, OFFLINE, REMOTE, PAST)),
            Map.entry(TRACE_VERBS, Set.of(KV_VERBS, TIMELINE)),
            Map.entry(PLAYGROUND, Set.of(TLS_VERBS)),
            Map.entry(RECOVER, Set.of(OFFLINE, RAFT, NODE, STORAGE, KV)),
            Map.entry(SHELL, Set.of(PLAYGROUND, LOCK)),
            Map.entry(REMOTE, Set.of(ENTRIES, OFFLINE)),
            Map.entry(PAST, Set.of(ENTRIES, OFFLINE, REMOTE, KV)),
            Map.entry(SNAPSHOT, Set.of(ENTRIES, OFFLINE, REMOTE, PAST, KV)));

    /**
     * Matches the classes of verb packages: all subpackages of raftctl that are not in
     * {@link #LAYERS}.
     */
    private static final DescribedPredicate<JavaClass> VERBS =
            describe("are in a package of verbs", type -> isVerbLayer(layer(type)));

    /** Maps each library to the classes that may use it. */
    private static final Map<String, DescribedPredicate<JavaClass>> LIBRARIES = Map.ofEntries(
            Map.entry("io.netty", in(ETCD, SECURITY, TRANSPORT, SERVER, MONITORING, DAEMON)),
            Map.entry(
                    "com.google.protobuf",
                    in(
                                    SHARES,
                                    DASHBOARD_UI,
                                    DIAGNOSIS,
                                    VIEW,
                                    ENTRIES,
                                    OFFLINE,
                                    READ,
                                    ETCD,
                                    SECURITY,
                                    LOGGING,
                                    CONFIG,
                                    PROTOCOL,
                                    CLIENT,
                                    TRANSPORT,
                                    TRACE,
                                    SERVER,
                                    MONITORING)
                            .or(VERBS)
                            .or(belongToAnyOf(LockFence.class))),
            Map.entry(
                    "picocli",
                    in(
                            PLAYGROUND,
                            DAEMON,
                            CONFIG,
                            RAFTCTL,
                            CLI,
                            SHELL,
                            BENCH,
                            KV_VERBS,
                            RECOVER,
                            IMPORT)),
            Map.entry("com.google.gson", in(ETCD, HOST, OUTPUT)),
            Map.entry(
                    "org.jline",
                    in(SHELL, DASHBOARD_UI)
                            .or(belongToAnyOf(SystemTerminal.class))
                            .or(simpleName("DisplayWidth"))),
            Map.entry("com.googlecode.lanterna", in(DASHBOARD_UI)),
            Map.entry("at.favre.lib", in(SECURITY)),
            Map.entry("org.openjdk.jmh", in()),
            // raftctl runs without the logging libraries, so code shared with raftctl must not log.
            Map.entry(
                    "org.slf4j",
                    in(
                            ASSEMBLY,
                            ETCD,
                            SECURITY,
                            TRANSPORT,
                            SERVER,
                            MONITORING,
                            DAEMON,
                            CONFIG,
                            LOGGING,
                            HOST,
                            DISK)),
            Map.entry("ch.qos.logback", in(LOGGING)));

    private static final Map<String, String> LAYER_OF_PACKAGE = new HashMap<>();

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importPaths(Sources.MODULES.stream()
                    .map(module -> Sources.ROOT.resolve(Path.of(module, "target", "classes")))
                    .toList());

    /** The code that runs on a single thread, both in the daemon and in the simulator. */
    private static final DescribedPredicate<JavaClass> SIMULATED =
            in(RAFT, NODE, KV, ACCOUNTS, WATCH, WORK);

    @Test
    void everyPackageBelongsToALayer() {
        assertThat(layers()).containsAll(LAYERS.keySet()).containsAll(FOR_SOME_VERBS.keySet());
        check(classes().should(be(in(LAYERS.keySet()).or(VERBS).or(in(RAFTCTL)))));
    }

    @TestFactory
    Stream<DynamicTest> layerUsesOnlyItsAllowedLayers() {
        return layers().stream()
                .map(layer -> test(
                        layer,
                        noClasses()
                                .that(in(layer))
                                .should()
                                .dependOnClassesThat(in(layers())
                                        .as("are in this project")
                                        .and(not(in(layer)
                                                .or(in(TEXT, KEYS, NAMES, CAPACITY, QUORUM))
                                                .or(allowedFor(layer)))))));
    }

    @TestFactory
    Stream<DynamicTest> libraryIsUsedOnlyWhereAllowed() {
        return new TreeMap<>(LIBRARIES)
                .entrySet().stream()
                        .map(library -> test(
                                library.getKey(),
                                noClasses()
                                        .that(not(library.getValue()))
                                        .should()
                                        .dependOnClassesThat()
                                        .resideInAPackage(library.getKey() + "..")));
    }

    /** This rule applies to individual packages, so it also finds cycles within a layer. */
    @Test
    void packagesFormNoCycle() {
        slices().matching("io.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void topPackagesOfRaftctlFormNoCycle() {
        slices().matching("io.raftctl.(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void commandsDoNotUseDaemonCodeDirectly() {
        check(noClasses()
                .that()
                .areAssignableTo(Verb.class)
                .should()
                .dependOnClassesThat(in(RAFT, NODE, STORAGE, KV)));
    }

    @Test
    void offlineAndDashboardUiDoNotParseOrRunCommands() {
        check(noClasses()
                .that(in(STORAGE_ERRORS, ENTRIES, OFFLINE, DASHBOARD_UI))
                .should()
                .dependOnClassesThat(in(CLI).and(
                                not(belongToAnyOf(CodedException.class, SystemTerminal.class)))));
    }

    @Test
    void transportDoesNotUseClientRequestsOrResponses() {
        check(noClasses()
                .that(in(TRANSPORT))
                .should()
                .dependOnClassesThat(
                        nameMatching("io\\.raftd\\.protocol\\.wire\\.(Request|Response).*")));
    }

    @Test
    void raftCoreUsesOnlyBasicJdkTypes() {
        check(classes()
                .that(in(RAFT))
                .should()
                .onlyDependOnClassesThat(in(RAFT).or(resideInAnyPackage(
                        "java.lang",
                        "java.lang.annotation",
                        "java.lang.invoke",
                        "java.lang.runtime",
                        "java.util",
                        "java.util.function",
                        "java.util.stream",
                        "java.util.zip",
                        "org.jspecify.annotations"))));
        // System.arraycopy is allowed, because it is deterministic.
        check(noClasses()
                .that(in(RAFT))
                .should()
                .accessTargetWhere(JavaAccess.Predicates.target(
                                owner(belongToAnyOf(System.class, Runtime.class)))
                        .and(JavaAccess.Predicates.target(not(name("arraycopy"))))));
    }

    /** The same seed must always produce the same simulation. */
    @Test
    void simulatedCodeUsesNoRandomnessOrClock() {
        check(noClasses()
                .that(SIMULATED)
                .should()
                .dependOnClassesThat(belongToAnyOf(Random.class, SplittableRandom.class)
                        .or(resideInAnyPackage(
                                "java.time..", "java.util.random..", "java.security.."))));
        check(noClasses()
                .that(SIMULATED)
                .should()
                .callMethodWhere(call(System.class, "nanoTime|currentTimeMillis|identityHashCode")
                        .or(call(Math.class, "random"))
                        .or(call(StrictMath.class, "random"))
                        .or(call(UUID.class, "randomUUID"))));
    }

    /**
     * Code on the event loop reads the loop's ticker, which has another origin than the system's
     * clock. Only code on other threads may use the latter, as a stopwatch.
     */
    @Test
    void eventLoopHasOneClock() {
        check(noClasses()
                .that(in(DAEMON, ASSEMBLY, SERVER, ETCD, TRANSPORT, TRACE, READ, SHARES, METRICS))
                .and()
                .doNotHaveSimpleName("StartupCheck")
                .should()
                .accessTargetWhere(JavaAccess.Predicates.target(owner(belongToAnyOf(System.class)))
                        .and(JavaAccess.Predicates.target(name("nanoTime")))));
    }

    @Test
    void simulatedCodeIsSingleThreaded() {
        check(noClasses()
                .that(SIMULATED)
                .should()
                .dependOnClassesThat(belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class)
                        .or(resideInAnyPackage("java.util.concurrent.locks.."))));
        check(noClasses()
                .that(SIMULATED)
                .should()
                .callMethodWhere(call(Collection.class, "parallelStream")
                        .or(call(BaseStream.class, "parallel"))));
        check(fields().that()
                .areDeclaredInClassesThat(SIMULATED)
                .should()
                .notHaveModifier(VOLATILE));
        check(methods()
                .that()
                .areDeclaredInClassesThat(SIMULATED)
                .should()
                .notHaveModifier(SYNCHRONIZED));
    }

    @Test
    void raftCoreHasNoSynchronizedBlocks() {
        var core = Path.of("raftd/src/main/java/io/raftd/raft");
        var sources = new Sources()
                .main()
                .filter(source -> source.path().startsWith(core))
                .toList();
        assertThat(sources).isNotEmpty();
        assertThat(sources)
                .filteredOn(source -> monitors(source) > 0)
                .extracting(Source::path)
                .isEmpty();
    }

    @Test
    void onlyRootPackagesExitTheProcess() {
        check(noClasses()
                .that(not(in(DAEMON, RAFTCTL)))
                .should()
                .callMethodWhere(call(System.class, "exit").or(call(Runtime.class, "exit|halt"))));
    }

    private static void check(ArchRule rule) {
        rule.allowEmptyShould(true).check(CLASSES);
    }

    private static DynamicTest test(String name, ArchRule rule) {
        return dynamicTest(name, () -> check(rule));
    }

    private static DescribedPredicate<JavaClass> allowedFor(String layer) {
        if (layer.equals(RAFTCTL)) {
            return VERBS.or(in(CLI, OUTPUT, PROTOCOL));
        }

        return isVerbLayer(layer)
                ? in(FOR_ALL_VERBS).or(in(FOR_SOME_VERBS.getOrDefault(layer, Set.of())))
                : in(LAYERS.getOrDefault(layer, Set.of()));
    }

    private static boolean isVerbLayer(String layer) {
        return layer.startsWith(RAFTCTL + ".") && !LAYERS.containsKey(layer);
    }

    private static Set<String> layers() {
        return new TreeSet<>(CLASSES.stream().map(LayeringTest::layer).toList());
    }

    /** Returns the layer of a class, which is usually the first three parts of its package name. */
    private static String layer(JavaClass type) {
        return LAYER_OF_PACKAGE.computeIfAbsent(
                type.getPackageName(), LayeringTest::layerOfPackage);
    }

    private static String layerOfPackage(String name) {
        if (name.startsWith(DASHBOARD + ".")) {
            return DASHBOARD_UI;
        }
        if (Set.of(WORK, SHARES).contains(name)
                || name.startsWith(RAFTCTL) && !name.equals(CLI + ".config")) {
            return name;
        }
        return String.join(".", Stream.of(name.split("\\.")).limit(3).toList());
    }

    private static DescribedPredicate<JavaClass> in(String... layers) {
        return in(Set.of(layers));
    }

    private static DescribedPredicate<JavaClass> in(Set<String> layers) {
        return describe("are in " + layers, type -> layers.contains(layer(type)));
    }

    private static DescribedPredicate<JavaCall<?>> call(Class<?> owner, String methods) {
        return target(owner(assignableTo(owner))).and(target(nameMatching(methods)));
    }

    private static long monitors(Source source) {
        var found = new AtomicLong();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitSynchronized(SynchronizedTree tree, @Nullable Void unused) {
                found.incrementAndGet();
                return super.visitSynchronized(tree, null);
            }
        }.scan(source.unit(), null);
        return found.get();
    }
}
