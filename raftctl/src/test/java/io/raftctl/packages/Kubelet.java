package io.raftctl.packages;

import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/**
 * Stands in for the kubelet, the scheduler and the DNS of a cluster with one machine. It ignores
 * affinities, resource limits and the name of the image, and its DNS has no cache.
 */
final class Kubelet {
    private static final String LIST =
            "kubectl get nodes,pods,secrets,pvc,services,endpointslices -o json";
    private static final String BIND = """
            kubectl create -f - <<<'{"apiVersion": "v1", "kind": "Binding",
                "metadata": {"name": "%s"}, "target": {"name": "machine"}}'""";

    private final Pod.Host host;
    private final Map<String, Pod> pods = new HashMap<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final FutureTask<Void> loop = new FutureTask<>(this::run);

    Kubelet(Pod.Host host) {
        this.host = host;
        new Thread(loop, "kubelet").start();
    }

    /** Throws what has ended the loop, if that was an error. */
    void stop() throws Exception {
        stopped.countDown();
        loop.get();
    }

    private Void run() throws IOException, InterruptedException {
        do {
            ApiObject cluster = ApiObject.parse(host.shell().run(LIST));
            publishNames(cluster);
            for (ApiObject pod : cluster.list("items", "kind", "Pod")) {
                if (pod.has("spec/nodeName")) {
                    // No address is used twice.
                    int number = 10 + pods.size();
                    pods.computeIfAbsent(pod.uid(), uid -> new Pod(host, pod, number))
                            .sync(cluster, pod.isDeleted());
                } else if (isSchedulable(cluster, pod)) {
                    host.shell().run(BIND.formatted(pod.name()));
                }
            }
        } while (!stopped.await(500, MILLISECONDS));
        return null;
    }

    private static boolean isSchedulable(ApiObject cluster, ApiObject pod) {
        return !cluster.item("Node", "machine").orElseThrow().is("spec/unschedulable", "true")
                && pod.list("spec/volumes").stream()
                        .filter(volume -> volume.has("persistentVolumeClaim"))
                        .allMatch(volume -> PodVolumes.claim(cluster, volume)
                                .filter(claim -> !claim.isDeleted())
                                .isPresent());
    }

    private void publishNames(ApiObject cluster) throws IOException {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (ApiObject service : cluster.list("items", "kind", "Service")) {
            if (!service.is("spec/clusterIP", "None")) {
                hosts.append(line(service.text("spec/clusterIP"), service.name()));
                continue;
            }
            cluster.list("items", "kind", "EndpointSlice").stream()
                    .filter(slice -> slice.name().matches(service.name() + "-[^-]+"))
                    .flatMap(slice -> slice.list("endpoints", "conditions/ready", "true").stream())
                    .forEach(endpoint -> {
                        String address = endpoint.list("addresses").get(0).text();
                        hosts.append(line(address, service.name()))
                                .append(line(
                                        address, endpoint.text("hostname") + "." + service.name()));
                    });
        }
        // The file is mounted, so it cannot be replaced, and no reader may find it truncated.
        Files.writeString(host.directory().resolve("hosts"), "%-4000s\n".formatted(hosts), WRITE);
    }

    private static String line(String address, String name) {
        return "%s %2$s.default.svc.cluster.local %2$s.default.svc %2$s\n".formatted(address, name);
    }
}
