package io.raftctl.storage.files;

import io.raftd.text.ShellWord;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command lines that raftctl suggests to the user after a recovery or a restore. The
 * commands start the new cluster and add nodes to it.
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
     * Returns the given steps. Unless the address is a loopback address, appends a reminder that
     * raftd needs TLS options or {@code --insecure}. The suggested commands cannot include those
     * options, because a data directory does not record them.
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
