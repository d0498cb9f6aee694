package io.raftd.benchmarks;

/** A load. The constants are W1 to W6 of {@code raftctl bench}. */
record Workload(String title, Kind kind, int inFlight, int clients, int valueBytes, int keys) {
    static final Workload W1 = new Workload("Writes, one at a time", Kind.PUT, 1, 1, 256, 10_000);
    static final Workload W2 = new Workload("Writes, 64 at a time", Kind.PUT, 64, 8, 256, 10_000);
    static final Workload W3 = new Workload("Writes, 768 at a time", Kind.PUT, 768, 8, 256, 10_000);
    static final Workload W4 =
            new Workload("Linearizable reads, 64 at a time", Kind.GET, 64, 8, 256, 10_000);
    static final Workload W5 =
            new Workload("Stale reads, 64 at a time", Kind.STALE_GET, 64, 8, 256, 10_000);
    static final Workload W6 =
            new Workload("Writes of 64 KiB, 16 at a time", Kind.PUT, 16, 4, 65_536, 100);

    enum Kind {
        PUT,
        GET,
        STALE_GET
    }

    /** Returns a key of 20 bytes. Values of another size have other keys. */
    String key(int number) {
        return "key-" + (1_000_000_000_000_000L + valueBytes * 1_000_000_000L + number);
    }
}
