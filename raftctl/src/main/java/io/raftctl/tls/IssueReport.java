package io.raftctl.tls;

import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.protocol.Endpoint;
import io.raftd.text.ShellWord;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The output of a {@code raftctl tls} subcommand that writes certificates. It includes the commands
 * that the user should run next to install the certificates.
 *
 * @param written the certificate directories that were written, one for each node or client
 */
record IssueReport(String message, List<Path> written, List<String> next) implements Document {
    static final IssueReport UNCHANGED = new IssueReport("unchanged", List.of(), List.of());

    /** The directory on each node to which the suggested commands copy the certificate files. */
    private static final String ON_NODE = "/etc/raftd/tls";

    /**
     * Returns the command that copies a node's files to its host and overwrites any older files.
     */
    static String copyCommand(Path files, Endpoint node) {
        String host = node.toString().substring(0, node.toString().lastIndexOf(':'));
        return "scp -p " + ShellWord.of(files) + "/* " + host + ":" + ON_NODE + "/";
    }

    /**
     * Returns the commands that set up a new node. {@code seeds} is the node's {@code --bootstrap}
     * or {@code --join} option, including the value.
     */
    static List<String> setupCommands(Path files, String id, Endpoint node, String seeds) {
        return List.of(
                "ssh " + node.host() + " mkdir -p -m 700 " + ON_NODE,
                copyCommand(files, node),
                "on " + node.host() + ": raftd --id " + id + " --listen " + node
                        + " --data /var/lib/raftd --tls " + ON_NODE + " " + seeds);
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
            Endpoint node = nodes.get(name);
            next.add(
                    node == null
                            ? "copy " + ca.holder(name) + " to every machine that uses it"
                            : copyCommand(ca.holder(name), node));
        }
        next.add("wait 10 s until the nodes have read the files, then: " + last);
        return new IssueReport(message, names.stream().map(ca::holder).toList(), next);
    }

    @Override
    public void text(TextPage page) {
        page.line(message).next(next.toArray(String[]::new));
    }

    @Override
    public void json(Json json) {
        json.put("unchanged", written.isEmpty())
                .put("message", message)
                .strings("directories", written.stream().map(Path::toString).toList())
                .strings("next", next);
    }
}
