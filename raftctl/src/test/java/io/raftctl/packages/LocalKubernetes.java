package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.house.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes cluster with one machine, in a private network. The API server, the controllers and
 * kube-proxy are the real ones, and a {@link Kubelet} runs the pods.
 */
final class LocalKubernetes {
    private static final Path SCRIPTS = ContainerNetwork.SCRIPTS.resolve("kubernetes");

    private final Path directory;
    private final ContainerNetwork network;
    private final Bash machine;
    private final List<Process> scripts = new ArrayList<>();
    private @Nullable Kubelet kubelet;

    LocalKubernetes(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Files.writeString(directory.resolve("hosts"), "");
        network = new ContainerNetwork(directory);
        String path = String.join(
                ":",
                SCRIPTS.toString(),
                Sources.ROOT + "/raftd/bin",
                Sources.ROOT + "/raftctl/bin",
                System.getProperty("kubernetes.bin", System.getenv("PATH")),
                System.getenv("PATH"));
        machine = network.attach(1)
                .through("unshare", "--mount")
                .through("sh", "-ec", "mount --bind hosts /etc/hosts; exec \"$@\"", "-")
                .through("env", "-i", "PATH=" + path, "HOME=" + directory)
                .through("JAVA_HOME=" + System.getProperty("java.home"))
                // A JVM's first handshake is slow on a machine that also runs a whole cluster.
                .through("RAFTCTL_DIAL_TIMEOUT=20s", "RAFTCTL_TIMEOUT=1m")
                .through("KUBECONFIG=" + directory + "/kubeconfig");
    }

    /** Returns a shell that has kubectl and raftctl, and reaches pods and Services by name. */
    Bash machine() {
        return machine;
    }

    /** Starts the cluster, whose pods all run {@code image}. */
    void start(ContainerImage image) throws IOException {
        Process controlPlane = background("control-plane", "control-plane.log");
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(1))
                .failFast(() -> assertThat(controlPlane.isAlive())
                        .as("the control plane runs")
                        .isTrue())
                .untilAsserted(() -> machine.run("kubectl get node machine"));
        kubelet = new Kubelet(new Pod.Host(machine, network, image, directory));
    }

    /** Starts a script on the machine, which runs until {@link #destroy} at most. */
    Process background(String script, String log) throws IOException {
        Process process = machine.start(script, directory.resolve(log));
        scripts.add(process);
        return process;
    }

    /** Ends all processes. Fails if the kubelet has failed. */
    void destroy() throws Exception {
        try {
            if (kubelet != null) {
                kubelet.stop();
            }
        } finally {
            List<ProcessHandle> processes = scripts.stream()
                    .flatMap(each -> Stream.concat(Stream.of(each.toHandle()), each.descendants()))
                    .toList();
            processes.forEach(ProcessHandle::destroyForcibly);
            processes.forEach(process -> process.onExit().join());
            network.destroy();
        }
    }
}
