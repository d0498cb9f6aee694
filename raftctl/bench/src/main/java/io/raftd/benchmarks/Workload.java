package io.raftd.benchmarks;

/** The loads W1 to W6 of {@code raftctl bench}, in the order in which a cluster gets them. */
enum Workload {
    W2("Writes a second, 64 at a time", Kind.PUT, 64, 8, 256, 10_000),
    W3("Writes a second, 768 at a time", Kind.PUT, 768, 8, 256, 10_000),
    W1("Writes a second, one at a time", Kind.PUT, 1, 1, 256, 10_000),
    W4("Linearizable reads a second, 64 at a time", Kind.GET, 64, 8, 256, 10_000),
    W5("Stale reads a second, 64 at a time", Kind.STALE_GET, 64, 8, 256, 10_000),
    W6("Writes of 64 KiB a second, 16 at a time", Kind.PUT, 16, 4, 65_536, 100);

    enum Kind {
        PUT,
        GET,
        STALE_GET
    }

    final String title;
    final Kind kind;
    final int inFlight;
    final int connections;
    final int valueBytes;
    final int keys;

    Workload(String title, Kind kind, int inFlight, int connections, int valueBytes, int keys) {
        this.title = title;
        this.kind = kind;
        this.inFlight = inFlight;
        this.connections = connections;
        this.valueBytes = valueBytes;
        this.keys = keys;
    }
}
