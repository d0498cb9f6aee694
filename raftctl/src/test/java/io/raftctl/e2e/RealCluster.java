package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.raftctl.e2e.Launchers.Ended;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A test cluster of three raftd processes on free ports, managed through {@code raftctl
 * playground}. Closing the cluster stops the processes and deletes their data.
 */
final class RealCluster implements ProcessCluster, AutoCloseable {
    final Path dir;
    private final List<String> addresses = new ArrayList<>();

    RealCluster(Path dir) {
        this.dir = dir;
        playground("--detach", "--base-port", "auto");
        for (JsonElement node : nodes()) {
            addresses.add(node.getAsJsonObject().get("address").getAsString());
        }
    }

    /**
     * Runs a playground command inside this JVM. Any nodes that the command starts become child
     * processes of this JVM.
     */
    private void playground(String... words) {
        List<String> all = new ArrayList<>(List.of("playground"));
        all.addAll(List.of(words));
        all.addAll(List.of("--dir", dir.toString()));
        Ended ended = inside(all.toArray(String[]::new));
        assertThat(ended.exit()).as("%s: %s", all, ended).isZero();
    }

    private JsonArray nodes() {
        return look("playground", "status", "--dir", dir.toString()).getAsJsonArray("nodes");
    }

    @Override
    public String endpoints() {
        return String.join(",", addresses);
    }

    /** Returns the address of n1, n2 or n3. */
    String address(String node) {
        return addresses.get(Integer.parseInt(node.substring(1)) - 1);
    }

    Path dataDir(String node) {
        for (JsonElement n : nodes()) {
            JsonObject o = n.getAsJsonObject();
            if (o.get("id").getAsString().equals(node)) {
                return Path.of(o.get("dataDir").getAsString());
            }
        }
        throw new AssertionError("no node " + node);
    }

    /** Runs the playground command {@code kill}, {@code start}, {@code pause} or {@code resume}. */
    void signal(String verb, String node) {
        playground(verb, node);
    }

    static List<String> othersThan(String node) {
        return List.of("n1", "n2", "n3").stream().filter(n -> !n.equals(node)).toList();
    }

    @Override
    public void close() {
        playground("destroy", "--yes");
    }
}
