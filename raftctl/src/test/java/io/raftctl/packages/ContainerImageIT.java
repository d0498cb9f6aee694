package io.raftctl.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds the example Dockerfile, and runs the image as the example StatefulSet would. */
@Tag("packages")
class ContainerImageIT {
    private static final String DOMAIN = "raftd.default.svc";

    @TempDir
    private Path directory;

    @Test
    void threePodsFormASecuredCluster() throws Exception {
        Bash host = Bash.in(directory);
        ContainerImage image = ContainerImage.build(directory);
        String commands =
                PageScript.of("kubernetes.md", "Start a cluster").replaceAll(".*kubectl.*", "");
        host.run("export PATH=" + image.root()
                + "/opt/raftd/bin:$PATH RAFTCTL_JAVA_OPTS=-Xshare:auto\n" + commands);
        // Use the owners and modes that Kubernetes gives volumes and secrets if fsGroup is set.
        host.run("""
                chgrp -R 10001 pki; chmod -R g+rX pki
                install -d -m 2775 -g 10001 data{0,1,2} run{0,1,2}
                for i in 0 1 2; do echo 10.0.0.1$i raftd-$i.%s; done >hosts""".formatted(DOMAIN));
        ContainerNetwork network = new ContainerNetwork(directory);
        try {
            List<ProcessHandle> pods = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                pods.add(network.start(10 + i, image.root(), pod(i, image.entrypoint()), "java"));
                Bash pod = Bash.inside(pods.get(i));
                pod.eventually(probe("/livez", 200));
                pod.eventually(probe("/readyz", i < 2 ? 503 : 200));
            }
            Bash user = Bash.inside(pods.get(0)).as("raftd");
            user.run("raftctl wait healthy; " + image.healthCheck());

            pods.get(2).destroy();
            pods.get(2).onExit().get(60, TimeUnit.SECONDS);
            user.run("raftctl kv put key value");
        } finally {
            network.destroy();
        }
    }

    private List<String> pod(int number, List<String> entrypoint) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "--read-only",
                "--bind=" + directory + "/data" + number + ":/var/lib/raftd",
                "--bind=" + directory + "/run" + number + ":/run/raftd",
                "--bind-ro=" + directory + "/pki:/etc/raftd/tls",
                "--bind-ro=" + directory + "/hosts:/etc/hosts",
                "setpriv",
                "--reuid=10001",
                "--regid=10001",
                "--clear-groups"));
        words.addAll(entrypoint);
        for (String line :
                Files.readAllLines(ContainerImage.EXAMPLES.resolve("statefulset.yaml"))) {
            if (line.strip().startsWith("- --")) {
                words.add(line.strip()
                        .substring(2)
                        .replace("$(POD)", "raftd-" + number)
                        .replace("$(DOMAIN)", DOMAIN));
            }
        }
        return words;
    }

    private static String probe(String path, int status) {
        return """
                exec 3<>/dev/tcp/127.0.0.1/9101
                printf 'GET %s HTTP/1.0\\r\\n\\r\\n' >&3
                grep '^HTTP/1.. %d' <&3""".formatted(path, status);
    }
}
