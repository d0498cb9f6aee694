package io.raftd.protocol;

/** The largest header and body, in bytes, that a receiver accepts in one frame. */
public record FrameLimits(int maxHeader, int maxBody) {
    /** The maximum total size of HELLO, the first frame on a connection, in bytes. */
    public static final int MAX_FIRST_FRAME = 4096;

    /** The limits for HELLO. */
    public static final FrameLimits FIRST = new FrameLimits(MAX_FIRST_FRAME - FramePrefix.BYTES, 0);

    /**
     * The limits for responses. The results of a key scan travel in the header, so the header has
     * space for one result of maximum size.
     */
    public static final FrameLimits ANSWER = new FrameLimits(17 << 20, 16 << 20);

    /**
     * The limits for frames between cluster members. The body has space for an AppendEntries
     * message with a full batch of entries plus one more entry.
     */
    public static final FrameLimits PEER = new FrameLimits(512 << 10, 32 << 20);

    /**
     * Returns the limits for client requests whose key and value take at most {@code maxRequest}
     * bytes. The header limit includes {@code maxRequest} extra bytes, because the header of a
     * compare-and-set carries the expected value.
     */
    public static FrameLimits request(int maxRequest) {
        return new FrameLimits((64 << 10) + maxRequest, maxRequest);
    }
}
