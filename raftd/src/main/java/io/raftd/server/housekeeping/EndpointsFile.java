package io.raftd.server.housekeeping;

import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the endpoints file, a TOML file that the command-line tool raftctl reads to find this
 * node's cluster. The file is readable by all users, so it holds only addresses and file paths.
 *
 * @param seeds the addresses to list until the node knows the members
 * @param tls the paths of the TLS files for raftctl. Each key of the map is the name of a setting.
 */
public record EndpointsFile(Path path, String listen, List<String> seeds, Map<String, Path> tls) {
    /**
     * Returns the content of the file. The node's own address comes first, because {@code raftctl
     * health --local} checks only the first address. A node that is or may be a copy lists only
     * itself, because all other addresses are those of the original.
     */
    String text(NodeStatus status, boolean isCopy) {
        Configuration members = status.membership().configuration();
        Stream<String> others =
                members == null ? seeds.stream() : members.members().stream().map(Member::address);
        StringBuilder text = new StringBuilder("# raftd writes this file for raftctl.\n");
        String only = isCopy ? listen : status.lifecycle().unrecordedAddress();
        Stream<String> all =
                only != null ? Stream.of(only) : Stream.concat(Stream.of(status.address()), others);
        text.append(all.distinct()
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
