package io.raftd.trace;

/**
 * How long a follower needed for the entries of one fsync. It sends these times with its
 * acknowledgement.
 *
 * @param index the first entry that the fsync covered
 * @param queueUs from that entry's arrival until the disk started to write it
 * @param fsyncUs the write and the fsync
 * @param replyUs from the end of the fsync until the acknowledgement
 */
public record FollowerTimes(long index, long queueUs, long fsyncUs, long replyUs) {}
