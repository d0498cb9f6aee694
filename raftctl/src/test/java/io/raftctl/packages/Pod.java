package io.raftctl.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the container of one pod for the {@link Kubelet}: starts, probes, restarts and stops it. */
final class Pod {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final int RESTART_DELAY_SECONDS = 10;
    private static final String REPORT = """
            kubectl patch pod %s --subresource=status --type=merge -p '{"status": {
                "phase": "Running", "podIP": "%2$s", "podIPs": [{"ip": "%2$s"}],
                "conditions": [{"type": "Ready", "status": "%3$s"}],
                "containerStatuses": [{"name": "%4$s", "image": "", "imageID": "",
                    "started": %5$b, "ready": %6$b, "restartCount": %7$d}]}}'""";

    private static final String END = """
            kubectl patch pod %s --subresource=status --type=merge -p '{"status": {
              "phase": "%s"}}'""";

    /** The machine on which pods run. */
    record Host(Bash shell, ContainerNetwork network, ContainerImage image, Path directory) {}

    private final Host host;
    private final ApiObject pod;
    private final ApiObject container;
    private final int number;
    private @Nullable Run run;
    private int starts;
    private Instant nextStart = Instant.MIN;
    private String reported = "";

    /** The pod has the address 10.0.0.{@code number}. */
    Pod(Host host, ApiObject pod, int number) {
        this.host = host;
        this.pod = pod;
        this.container = pod.list("spec/containers").get(0);
        this.number = number;
    }

    void sync(ApiObject cluster, boolean isDeleted) throws IOException, InterruptedException {
        if (run != null && !run.process.isAlive()) {
            System.out.printf("%s exited with code %d%n", this, run.process.exitValue());
            nextStart = Instant.now().plusSeconds(RESTART_DELAY_SECONDS);
            if (pod.is("spec/restartPolicy", "Never")) {
                host.shell.run(END.formatted(
                        pod.name(), run.process.exitValue() == 0 ? "Succeeded" : "Failed"));
                nextStart = Instant.MAX;
            }
            run = null;
        }
        if (run != null) {
            run.supervise(isDeleted);
        } else if (isDeleted) {
            host.shell.run("kubectl delete pod --force --wait=false " + pod.name());
            return;
        } else if (Instant.now().isAfter(nextStart)) {
            System.out.printf("%s starts%n", this);
            run = new Run(host.network.launch(number, host.image.root(), arguments(cluster)));
            starts++;
        }
        if (!nextStart.equals(Instant.MAX)) {
            report(run != null && run.startup.passes, run != null && run.readiness.passes);
        }
    }

    private List<String> arguments(ApiObject cluster) throws IOException, InterruptedException {
        List<String> words = new PodVolumes(host.directory, pod, cluster).mount(container);
        words.add("--bind-ro=" + host.directory + "/hosts:/etc/hosts");
        if (container.is("securityContext/readOnlyRootFilesystem", "true")) {
            words.add("--read-only");
        }
        Map<String, String> variables = new HashMap<>();
        for (ApiObject variable : container.list("env")) {
            String value = variable.has("value")
                    ? expand(variable.text("value"), variables)
                    : pod.text(variable.text("valueFrom/fieldRef/fieldPath").replace('.', '/'));
            variables.put(variable.text("name"), value);
            words.add("--setenv=" + variable.text("name") + "=" + value);
        }
        ApiObject user = pod.at("spec/securityContext");
        words.addAll(List.of(
                "setpriv",
                "--reuid=" + user.text("runAsUser"),
                "--regid=" + user.text("runAsGroup"),
                "--groups=" + user.text("fsGroup")));
        words.addAll(
                container.has("command")
                        ? container.list("command").stream()
                                .map(ApiObject::text)
                                .toList()
                        : host.image.entrypoint());
        container.list("args").forEach(word -> words.add(expand(word.text(), variables)));
        return words;
    }

    private static String expand(String text, Map<String, String> variables) {
        return VARIABLE.matcher(text).replaceAll(name -> variables.get(name.group(1)));
    }

    private void report(boolean started, boolean ready) throws IOException, InterruptedException {
        String report = REPORT.formatted(
                pod.name(),
                address(),
                ready ? "True" : "False",
                container.text("name"),
                started,
                ready,
                starts - 1);
        if (!report.equals(reported)) {
            host.shell.run(report);
            reported = report;
        }
    }

    private String address() {
        return "10.0.0." + number;
    }

    @Override
    public String toString() {
        return "%s  %s at %s".formatted(Instant.now(), pod.name(), address());
    }

    /** One life of the container. */
    private final class Run {
        final Process process;
        final Probe startup = new Probe(container.at("startupProbe"));
        final Probe liveness = new Probe(container.at("livenessProbe"));
        final Probe readiness = new Probe(container.at("readinessProbe"));

        @Nullable
        Instant killAt;

        Run(Process process) {
            this.process = process;
        }

        void supervise(boolean isDeleted) throws IOException, InterruptedException {
            Optional<ProcessHandle> init = ContainerNetwork.init(process);
            if (init.isEmpty()) {
                return;
            }
            if (!startup.passes) {
                // For kubectl exec.
                Files.writeString(
                        host.directory.resolve(pod.name() + ".pid"),
                        "" + init.get().pid());
            }
            for (Probe probe : startup.passes ? List.of(liveness, readiness) : List.of(startup)) {
                probe.runIfDue();
            }
            if (killAt == null && (isDeleted || startup.hasFailed() || liveness.hasFailed())) {
                killAt =
                        Instant.now().plusSeconds(pod.number("spec/terminationGracePeriodSeconds"));
                init.get().destroy();
            } else if (killAt != null && Instant.now().isAfter(killAt)) {
                init.get().destroyForcibly();
            }
        }
    }

    /** An HTTP probe. The API server has filled in its defaults. */
    private final class Probe {
        final ApiObject spec;
        Instant due = Instant.MIN;
        int failures;
        boolean passes;

        Probe(ApiObject spec) {
            this.spec = spec;
        }

        void runIfDue() throws IOException, InterruptedException {
            if (!spec.has("httpGet") || Instant.now().isBefore(due)) {
                return;
            }
            due = Instant.now().plusSeconds(spec.number("periodSeconds"));
            ApiObject port =
                    container.list("ports", "name", spec.text("httpGet/port")).get(0);
            String failure = host.shell.run("curl -fsS -o /dev/null -m %d http://%s:%d%s || :"
                    .formatted(
                            spec.number("timeoutSeconds"),
                            address(),
                            port.number("containerPort"),
                            spec.text("httpGet/path")));
            failures = failure.isEmpty() ? 0 : failures + 1;
            passes = failures == 0 || (passes && !hasFailed());
        }

        boolean hasFailed() {
            return spec.has("httpGet") && failures >= spec.number("failureThreshold");
        }
    }
}
