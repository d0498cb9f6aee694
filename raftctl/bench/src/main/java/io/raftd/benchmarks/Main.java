package io.raftd.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code raftctl/bench/run}. */
@Command(
        name = "raftctl/bench/run",
        sortOptions = false,
        showDefaultValues = true,
        description = "Measure raftd and other systems on this machine, and print the medians as"
                + " Markdown tables. With the defaults, this takes up to three hours and 20 GiB.",
        footer = {
            "%nExamples:",
            "  raftctl/bench/run /var/tmp",
            "  raftctl/bench/run --parts systems --with raftd --before ../older /var/tmp"
        })
public final class Main implements Callable<Integer> {
    private enum Part {
        SYSTEMS,
        IDLE,
        STEADY,
        VERBS,
        JOBS,
        STEPS,
        KEYS
    }

    private enum Name {
        RAFTD,
        TLS,
        GRPC,
        ETCD,
        ZOOKEEPER,
        JRAFT
    }

    private static final Path CHECKOUT = Path.of(System.getProperty("checkout"));

    @Parameters(paramLabel = "DIR", description = "a directory on the disk to be measured")
    private Path directory;

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            defaultValue = "systems,idle,steady,verbs,jobs,steps,keys",
            description = "compare systems at full load; without load; at a steady load; time the"
                    + " operator's verbs; the operator's jobs, such as a backup; the steps of a"
                    + " write; fill large stores")
    private List<Part> parts;

    @Option(
            names = "--with",
            split = ",",
            paramLabel = "SYSTEM",
            defaultValue = "raftd,tls,grpc,etcd,zookeeper,jraft",
            description =
                    "the systems; tls is raftd with TLS, and grpc is raftd through etcd's API")
    private List<Name> with;

    @Option(
            names = "--before",
            split = ",",
            paramLabel = "CHECKOUT",
            description = "older versions of raftd to compare")
    private List<Path> before = List.of();

    @Option(names = "--etcd", paramLabel = "FILE", description = "etcd, with its tools beside it")
    private String etcd = "etcd";

    @Option(
            names = "--keys",
            split = ",",
            paramLabel = "N",
            defaultValue = "10000000",
            description = "the numbers of keys")
    private List<Integer> keys;

    @Option(
            names = "--megabytes",
            split = ",",
            paramLabel = "N",
            defaultValue = "100,1000",
            description = "the sizes of the store for the jobs")
    private List<Integer> megabytes;

    @Option(names = "--rounds", paramLabel = "N", description = "how often to measure")
    private int rounds = 3;

    @Option(names = "--seconds", paramLabel = "N", description = "how long to measure each load")
    private int seconds = 4;

    @Option(names = "--warmup", paramLabel = "N", description = "seconds of load before that")
    private int warmup = 24;

    @Option(names = "--idle-seconds", paramLabel = "N", description = "how long to be without load")
    private int idleSeconds = 120;

    @Option(
            names = "--steady-seconds",
            paramLabel = "N",
            description = "how long the steady load lasts")
    private int steadySeconds = 360;

    @Option(names = "--help", usageHelp = true, description = "show this help")
    private boolean help;

    public static void main(String[] args) {
        System.exit(new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws Exception {
        if (with.contains(Name.ETCD)
                && !Collections.disjoint(
                        parts, List.of(Part.SYSTEMS, Part.IDLE, Part.STEADY, Part.VERBS, Part.JOBS))
                && !Programs.exists(etcd)) {
            System.err.println("run: cannot find '" + etcd + "'");
            System.err.println(
                    "  next: install etcd, name it with --etcd, or leave it out of --with");
            return 2;
        }
        // Libraries print to standard output, which is for the tables.
        PrintStream out = System.out;
        System.setOut(System.err);
        Path work = Files.createTempDirectory(Files.createDirectories(directory), "bench")
                .toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> Programs.endAll(work)));
        Pace pace = new Pace(rounds, Duration.ofSeconds(warmup), Duration.ofSeconds(seconds));
        List<Raftd> versions = new ArrayList<>(List.of(new Raftd("raftd", CHECKOUT)));
        for (Path older : before) {
            Path checkout = older.toRealPath();
            versions.add(new Raftd(checkout.getFileName().toString(), checkout));
        }
        Path cluster = work.resolve("cluster");
        Path pki = work.resolve("pki");
        for (Part part : parts) {
            List<Figures> tables = switch (part) {
                case SYSTEMS -> new Comparison(cluster, pace).of(subjects(versions, pki));
                case IDLE ->
                    List.of(new IdleClusters(cluster, pace, Duration.ofSeconds(idleSeconds))
                            .of(subjects(versions, pki)));
                case STEADY ->
                    List.of(new SteadyState(cluster, pace, Duration.ofSeconds(steadySeconds))
                            .of(etcdApis(versions, pki)));
                case VERBS -> operatorVerbs(versions, cluster, pace, pki);
                case JOBS -> jobs(versions, cluster, pace);
                case STEPS -> List.of(WriteSteps.of(versions.get(0), cluster, pace));
                case KEYS -> List.of(new LargeStores(cluster, pace).of(versions, keys));
            };
            tables.forEach(table -> out.println(table.markdown()));
        }
        return 0;
    }

    private List<Subject> subjects(List<Raftd> versions, Path pki) throws IOException {
        Raftd secured = versions.get(0).secured("with TLS", pki);
        List<Subject> subjects = new ArrayList<>();
        for (Name name : with) {
            subjects.addAll(
                    switch (name) {
                        case RAFTD -> versions;
                        case TLS -> List.of(secured);
                        case GRPC ->
                            List.of(EtcdApi.ofRaftd("through etcd's API", versions.get(0)));
                        case ETCD -> List.of(EtcdApi.ofEtcd(etcd, null));
                        case ZOOKEEPER -> List.of(new ZooKeeperEnsemble());
                        case JRAFT -> List.of(new Jraft());
                    });
        }
        return subjects;
    }

    private List<EtcdApi> etcdApis(List<Raftd> versions, Path pki) throws IOException {
        List<EtcdApi> subjects = new ArrayList<>();
        for (Raftd version : versions) {
            subjects.add(EtcdApi.ofRaftd(version.name(), version.secured(version.name(), pki)));
        }
        if (with.contains(Name.ETCD)) {
            subjects.add(EtcdApi.ofEtcd(etcd, pki));
        }
        return subjects;
    }

    private List<Figures> jobs(List<Raftd> versions, Path cluster, Pace pace) throws Exception {
        List<Figures> tables = new ArrayList<>();
        for (int size : megabytes) {
            // The state may take 3/8 of the heap.
            String heap = "-Xmx" + Math.max(4096, 4L * size) + "m";
            List<Operator> operators = new ArrayList<>();
            for (Raftd version : versions) {
                operators.add(new RaftdOperator(
                        new Raftd(version.name(), version.checkout(), null, heap)));
            }
            if (with.contains(Name.ETCD)) {
                operators.add(new EtcdOperator(etcd));
            }
            tables.addAll(new Jobs(cluster, pace, size).of(operators));
        }
        return tables;
    }

    private List<Figures> operatorVerbs(List<Raftd> versions, Path cluster, Pace pace, Path pki)
            throws Exception {
        List<Subject> plain = new ArrayList<>(versions);
        List<Subject> secured = new ArrayList<>();
        for (Raftd version : versions) {
            secured.add(version.secured(version.name(), pki));
        }
        if (with.contains(Name.ETCD)) {
            plain.add(EtcdApi.ofEtcd(etcd, null));
            secured.add(EtcdApi.ofEtcd(etcd, pki));
        }
        return new OperatorVerbs(cluster, pace).of(plain, secured);
    }
}
