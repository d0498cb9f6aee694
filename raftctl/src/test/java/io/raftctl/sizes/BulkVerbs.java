package io.raftctl.sizes;

import static io.raftctl.sizes.Trials.Allowance.ELECTION;
import static io.raftctl.sizes.Trials.Allowance.SILENCE;
import static io.raftctl.sizes.Trials.lists;
import static io.raftctl.sizes.Trials.says;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.ProcessCluster;
import io.raftctl.sizes.Trials.Check;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Every verb whose work grows with the keys, with its right result. Each part leaves all keys. */
final class BulkVerbs {
    private final SizedCluster cluster;
    private final Trials trials;
    private final SampleKeys keys;
    private final Check allStored;
    private final Check allPrinted;

    /** How a verb counts the sample's keys and the writer's. */
    private final String allKeys;

    /** The revision before the last deletion. */
    private long revision;

    /** The log index of the last deletion, or until that is found, of an entry before it. */
    private long index;

    BulkVerbs(SizedCluster cluster, Trials trials, SampleKeys keys) {
        this.cluster = cluster;
        this.trials = trials;
        this.keys = keys;
        allStored = run -> keys.checkStored(cluster);
        allPrinted = run -> keys.checkJsonLines(run.outFile());
        allKeys = Phrases.count(keys.count() + 1L, "key");
    }

    void run() {
        trials.expect("keys", this::importAndRead);
        trials.expect("backups", this::backUp);
        trials.expect("logs", this::inspect);
        trials.expect("mistakes", this::reverseMistakes);
        trials.expect("stopped node", this::readStoppedNode);
        trials.expect("members", this::changeMembers);
        trials.expect("etcd", this::moveToEtcdAndBack);
        trials.expect("new clusters", this::createClusters);
    }

    private void importAndRead() throws IOException {
        Path file = cluster.directory().resolve("keys.jsonl");
        keys.writeJsonLines(file);
        trials.raftctl("kv import keys.jsonl", says(keys.count() + " created").and(allStored));
        Files.delete(file);
        trials.raftctl("kv export app/", allPrinted);
        trials.raftctl("kv scan app/", lists(keys.count(), "app/"));
        trials.raftctl("kv scan app/ --count-only", says(keys.count() + "\n"));
        trials.raftctl("kv du", says(allKeys));
        trials.raftctl("kv du app/0/", lists(keys.tenth(), "app/0/"));
        trials.raftctl("kv watch --initial -o jsonl | head -n " + keys.count(), allPrinted);
    }

    private void backUp() throws IOException {
        trials.raftctl("snapshot take --all", says("n1", "n2", "n3"));
        trials.raftctl("snapshot save a.snap", says(allKeys));
        trials.raftctl("snapshot verify a.snap", says("is intact", allKeys));
        trials.raftctl("snapshot inspect a.snap", says("" + (keys.count() + 1)));
        trials.raftctl("snapshot list ./", says("a.snap", "" + (keys.count() + 1)));
        trials.raftctl("snapshot diff a.snap --prefix app/", noDifference());
        trials.raftctl("kv export app/ --snapshot a.snap", allPrinted);
        trials.raftctl("kv scan app/ --snapshot a.snap", lists(keys.count(), "app/"));
        trials.raftctl("kv get " + keys.key(0) + " --snapshot a.snap", says(keys.value(0)));
        trials.run(
                "etcdctl --endpoints " + cluster.advertised("n2") + " snapshot save b.snap",
                says("Snapshot saved"),
                SILENCE);
        compareBackups();
        trials.raftctl("snapshot install n3 --force", says("n3").and(run -> checkDigests()));
    }

    private Check noDifference() {
        return says(" 0 added, 0 changed, 0 deleted, " + keys.count() + " unchanged");
    }

    private void compareBackups() throws IOException {
        trials.raftctl("snapshot diff a.snap b.snap --prefix app/", noDifference());
        Files.deleteIfExists(cluster.directory().resolve("b.snap"));
    }

    /** Waits until all members report the same digest for the same entry. */
    private void checkDigests() {
        Request status =
                Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();
        try (ClusterClient client = cluster.client(ProcessCluster.BOUND)) {
            await().atMost(ProcessCluster.BOUND)
                    .untilAsserted(() -> assertThat(client.askAll(status).stream()
                                    .map(reply -> reply.outcome()
                                            .response()
                                            .getStatus()
                                            .getStateDigest())
                                    .distinct())
                            .singleElement()
                            .isNotEqualTo(0L));
        }
    }

    private void inspect() throws IOException {
        trials.raftctl("log compare", says("n1", "n2", "n3"));
        trials.raftctl("log verify n2", says("is intact"));
        trials.raftctl("log stats", says("n1"));
        trials.raftctl("log show", says(SteadyWriter.KEY));
        trials.raftctl(
                "log show --since 6h --prefix " + keys.key(keys.count() - 1), says("put app/"));
        // A busy machine may earn a warning, which is no failure of the verb.
        trials.raftctl("doctor -o json || [ $? = 5 ]", says("findings"));
        trials.raftctl("debug bundle bundle.tar.gz", says("bundle.tar.gz"));
    }

    private void reverseMistakes() throws IOException {
        delete("app/", keys.count());
        findDeletion();
        trials.raftctl("kv export app/ --at " + revision, allPrinted);
        trials.raftctl("kv history " + keys.key(keys.count() - 1), lists(1, "delete"));
        trials.raftctl("snapshot save b.snap --before " + index, says(allKeys));
        compareBackups();
        trials.raftctl("undo --index " + index + " --yes", allStored);

        // Without the history, an undo replays the log.
        delete("app/0/", keys.tenth());
        findDeletion();
        trials.raftctl(
                "kv compact $(raftctl kv put " + SteadyWriter.KEY + " 1) --yes",
                run -> assertThat(cluster.inside("kv", "get", keys.key(0), "--at", "" + revision)
                                .exit())
                        .isEqualTo(7));
        trials.raftctl("undo --index " + index + " --yes", allStored);

        delete("app/0/", keys.tenth());
        trials.raftctl(
                "snapshot restore a.snap --prefix app/ --yes",
                says(keys.tenth() + " created").and(allStored));
        delete("app/0/", keys.tenth());
        trials.raftctl("snapshot restore a.snap --yes", allStored);
    }

    private void delete(String prefix, int count) throws IOException {
        revision = cluster.look("kv", "put", SteadyWriter.KEY, "mark")
                .get("revision")
                .getAsLong();
        index = cluster.look("log", "stats").get("commitIndex").getAsLong();
        trials.raftctl(
                "kv del --prefix " + prefix + " --yes",
                says("Deleted " + Phrases.count(count, "key")),
                SILENCE);
    }

    /** Takes the first entry, because the log may also have a retry, which has no effect. */
    private void findDeletion() throws IOException {
        trials.raftctl(
                "log show --prefix app/ --no-headers --from " + index,
                says("del").and(run -> index = firstNumber(run)));
    }

    private static long firstNumber(TimedRun run) throws IOException {
        return Long.parseLong(run.out().strip().split(" ", 2)[0]);
    }

    private void readStoppedNode() throws IOException {
        cluster.stop("n3");
        String data = " --data-dir n3/data";
        trials.raftctl("log verify" + data, says("is intact"));
        trials.raftctl("log stats" + data, says("n3"));
        trials.raftctl(
                "log show --since 6h --last 1 --prefix pulse" + data, lists(1, SteadyWriter.KEY));
        trials.raftctl("log compare n1" + data, says("n1", "n3"));
        trials.raftctl("log repair --yes" + data, says("unchanged"));
        trials.raftctl("log rebuild" + data + "; [ $? = 6 ]", says("nothing is damaged"));
        trials.raftctl("snapshot list" + data, says("n3"));
        trials.raftctl("snapshot save b.snap" + data, says(allKeys));
        compareBackups();

        cluster.launch("n3");

        trials.raftctl("wait healthy caught-up=n3", run -> checkDigests(), SILENCE);
    }

    private void changeMembers() throws IOException {
        cluster.kill("n3");
        cluster.start("n4", "--join", cluster.endpoints());
        trials.raftctl(
                "member replace n3 n4 " + cluster.advertised("n4") + " --yes", isVoter("n4"));
        cluster.kill("n4");
        cluster.look("member", "remove", "n4", "--yes");
        cluster.start("n5", "--join", cluster.endpoints());
        trials.raftctl("member add n5 " + cluster.advertised("n5") + " --yes", isVoter("n5"));
        Files.writeString(
                cluster.directory().resolve("restart.sh"),
                "touch restart-$1; while [ -e restart-$1 ]; do sleep 0.1; done");
        trials.raftctl(
                "restart --yes -- sh restart.sh {id}",
                says("Restarted 3 nodes").and(allStored),
                ELECTION,
                SILENCE);
    }

    private Check isVoter(String id) {
        return run -> {
            cluster.awaitAll("voter=" + id, "member-count=3");
            checkDigests();
        };
    }

    private void moveToEtcdAndBack() throws IOException {
        try (var etcd = new EmptyEtcd(cluster.directory().resolve("etcd"))) {
            etcd.start();
            String options = " etcd --yes --endpoints " + etcd.address();
            trials.raftctl(
                    "export" + options + " --prefix app/",
                    says(Phrases.count(keys.count(), "key")));
            delete("app/0/", keys.tenth());
            trials.raftctl("import" + options + " --prefix app/", allStored);
            ProcessCluster fresh = () -> cluster.advertised("n6");
            cluster.start("n6", "--bootstrap", "n6=" + fresh.endpoints());
            fresh.awaitHealthy();
            trials.raftctl(
                    "import" + options + " --to " + fresh.endpoints(),
                    run -> keys.checkStored(fresh));
            cluster.stop("n6");
        }
    }

    /** The recovery starts from n3, which never heard that it was replaced. */
    private void createClusters() throws IOException {
        trials.raftctl(
                "snapshot restore a.snap --yes --data-dir n7/data --id n7 --listen "
                        + cluster.advertised("n7"),
                servesAlone("n7"));
        trials.raftctl("recover survey --data-dir n3/data | tee n3.survey", says("n3"));
        trials.raftctl("recover plan n3.survey --plan rescue.plan", says("n3"));
        trials.raftctl("recover apply rescue.plan --data-dir n3/data --yes", servesAlone("n3"));
    }

    private Check servesAlone(String id) {
        return run -> {
            try {
                cluster.start(id);
                keys.checkStored(() -> cluster.advertised(id));
            } finally {
                cluster.stop(id);
            }
        };
    }
}
