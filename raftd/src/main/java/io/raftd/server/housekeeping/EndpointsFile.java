package io.raftd.server.housekeeping;

import io.raftd.node.NodeStatus;
import io.raftd.raft.Configuration;
import io.raftd.raft.Member;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The TOML file from which raftctl learns how to reach this node's cluster. Every user may read it,
 * so it holds only addresses and paths.
 *
 * @param seeds the addresses to list until the node knows the members
 * @param tls the node's TLS settings, by their keys in the configuration file
 */
public record EndpointsFile(Path path, List<String> seeds, Map<String, Path> tls) {
    /** Returns the content. The node's own address is first, for {@code health --local}. */
    String text(NodeStatus status) {
        Configuration members = status.membership().configuration();
        Stream<String> others =
                members == null ? seeds.stream() : members.members().stream().map(Member::address);
        StringBuilder text = new StringBuilder("# raftd writes this file for raftctl.\n");
        text.append(Stream.concat(Stream.of(status.address()), others)
                .distinct()
                .map(EndpointsFile::quote)
                .collect(Collectors.joining(", ", "endpoints = [", "]\n")));
        tls.forEach((key, file) -> text.append(key + " = " + quote(file.toString()) + "\n"));
        return text.toString();
    }

    private static String quote(String value) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '"' || c == '\\' || Character.isISOControl(c)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                text.append(c);
            }
        }
        return text.append('"').toString();
    }
}
