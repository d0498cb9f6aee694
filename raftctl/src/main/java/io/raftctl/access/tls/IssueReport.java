package io.raftctl.access.tls;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.Endpoint;
import io.raftd.text.ShellWord;
import io.raftd.tls.HostNames;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The output of a {@code raftctl tls} subcommand that writes certificates. It includes the commands
 * that the user should run next to install the certificates.
 *
 * @param written the certificate directories that were written, one for each node or client
 */
record IssueReport(String message, List<Path> written, List<String> next, boolean dryRun)
        implements Document {
    static final IssueReport UNCHANGED = new IssueReport("unchanged", List.of(), List.of());

    IssueReport(String message, List<Path> written, List<String> next) {
        this(message, written, next, false);
    }

    /** Returns the report of a dry run, for a verb that always writes something. */
    static IssueReport ofPlan(String message) {
        return new IssueReport(message, List.of(), List.of(), true);
    }

    /** Where the suggested commands put a node's certificate files and its data. */
    private record Place(Endpoint address, boolean sharesMachine, String id) {
        static Place of(String id, Map<String, Endpoint> nodes) {
            Endpoint own = Objects.requireNonNull(nodes.get(id));
            long neighbours = nodes.values().stream()
                    .filter(other -> HostNames.areSame(own.host(), other.host())
                            || isLocal(own) && isLocal(other))
                    .count();
            return new Place(own, neighbours > 1, id);
        }

        private static boolean isLocal(Endpoint node) {
            InetAddress address = HostNames.ipAddress(node.host());
            return address == null
                    ? HostNames.areSame(node.host(), "localhost")
                    : address.isLoopbackAddress();
        }

        /** Returns whether the node is one of several on this machine, and so needs no copy. */
        boolean isTrial() {
            return sharesMachine && isLocal(address);
        }

        String directory(String usual) {
            return sharesMachine ? usual + "-" + id : usual;
        }

        String tls() {
            return directory("/etc/raftd/tls");
        }

        String copyCommand(Path files) {
            String host = address.toString().substring(0, address.toString().lastIndexOf(':'));
            return "scp -p " + ShellWord.of(files) + "/* " + host + ":" + tls() + "/";
        }
    }

    /** Returns the commands that bring its first certificate to one of {@code nodes}. */
    static List<String> copyCommands(Path files, String id, Map<String, Endpoint> nodes) {
        Place place = Place.of(id, nodes);
        return place.isTrial()
                ? List.of()
                : List.of(
                        "ssh " + place.address.host() + " mkdir -p -m 700 " + place.tls(),
                        place.copyCommand(files));
    }

    /**
     * Returns the command that starts a new node. {@code seeds} is the node's {@code --bootstrap}
     * or {@code --join} option, including the value.
     */
    static String startCommand(Path files, String id, Map<String, Endpoint> nodes, String seeds) {
        Place place = Place.of(id, nodes);
        String start = "raftd start --id " + id + " --listen " + place.address + " --data ";
        return place.isTrial()
                ? start + "data-" + id + " --tls " + ShellWord.of(files) + " " + seeds
                : "on " + place.address.host() + ": " + start + place.directory("/var/lib/raftd")
                        + " --tls " + place.tls() + " " + seeds;
    }

    /** Returns the commands that add a new node to the cluster at the addresses {@code seeds}. */
    static List<String> joinCommands(
            Path files, String id, Map<String, Endpoint> nodes, String seeds) {
        List<String> next = new ArrayList<>(copyCommands(files, id, nodes));
        next.add(startCommand(files, id, nodes, "--join " + seeds));
        next.add("raftctl member add " + id + " " + nodes.get(id));
        return next;
    }

    /**
     * Returns the report for replaced certificate files. It advises the user to copy the files to
     * each node or client, and then to run the command {@code last}.
     */
    static IssueReport ofReplaced(String message, CaDirectory ca, List<String> names, String last)
            throws IOException {
        Map<String, Endpoint> nodes = ca.nodes();
        List<String> next = new ArrayList<>();
        for (String name : names) {
            if (!nodes.containsKey(name)) {
                next.add("copy " + ca.holder(name) + " to every machine that uses it");
            } else if (!Place.of(name, nodes).isTrial()) {
                next.add(Place.of(name, nodes).copyCommand(ca.holder(name)));
            }
        }
        next.add("wait 10 s for the nodes to reload the files, then run: " + last);
        return new IssueReport(message, names.stream().map(ca::holder).toList(), next);
    }

    @Override
    public void text(TextPage page) {
        page.line(message).next(next.toArray(String[]::new));
    }

    @Override
    public void json(Json json) {
        json.put("unchanged", written.isEmpty())
                .change(dryRun, dryRun || !written.isEmpty())
                .put("message", message)
                .strings("directories", written.stream().map(Path::toString).toList())
                .strings("next", next);
    }
}
