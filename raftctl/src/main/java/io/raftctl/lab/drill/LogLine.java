package io.raftctl.lab.drill;

/**
 * A summary of one log entry, which drills use to compare the logs of different nodes.
 *
 * @param crc a chained checksum that covers this entry and all earlier ones
 */
record LogLine(long index, long term, String summary, int crc) {
    @Override
    public String toString() {
        return "entry " + index + ", term " + term + ": " + summary;
    }
}
