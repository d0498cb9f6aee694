package io.raftctl.offline;

import io.raftd.text.ShellWord;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that start a recovered or restored cluster and add nodes to it.
 *
 * @param address the address of the cluster's first voter
 */
public record StartAdvice(String address) {
    /** Returns the command that starts the first voter. */
    public String start(String node, Path directory) {
        return raftd(node, address, directory);
    }

    /** Returns the command that starts another node on an empty directory. */
    public String join(String node, String listen, Object directory) {
        return raftd(node, listen, directory) + " --join " + address;
    }

    /** Returns the command that makes another node a member. */
    public String add(String node, String listen) {
        return "raftctl -e " + address + " member add " + node + " " + listen;
    }

    /**
     * Returns the steps, followed by a reminder if raftd needs more options to listen on the
     * address. A data directory does not record those options.
     */
    public String[] withReminder(List<String> steps) {
        List<String> lines = new ArrayList<>(steps);
        if (!address.matches("(127\\.[0-9.]+|localhost|\\[::1]):\\d+")) {
            lines.add("raftd also needs your usual TLS options, or --insecure");
        }
        return lines.toArray(String[]::new);
    }

    private static String raftd(String node, String listen, Object directory) {
        return "raftd --id " + node + " --listen " + listen + " --data " + ShellWord.of(directory);
    }
}
