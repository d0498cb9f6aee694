import io.raftd.client.api.RaftdClient;

/** Reads one key many times with the Java client. The script {@code targets} times this program. */
final class ReadLoop {
    private ReadLoop() {}

    /** Takes the endpoints, the key and the number of reads. */
    public static void main(String[] arguments) {
        try (RaftdClient client = RaftdClient.connect(arguments[0])) {
            for (int left = Integer.parseInt(arguments[2]); left > 0; left--) {
                client.get(arguments[1]).orElseThrow();
            }
        }
    }
}
