package io.raftd.trace;

/**
 * The time that a follower spent on each step of storing the log entries of one fsync. The follower
 * sends these times to the leader with its acknowledgement. All times are in microseconds.
 *
 * @param index the index of the first entry that the fsync covered
 * @param queueUs the time from that entry's arrival until the disk started to write it
 * @param fsyncUs the duration of the write and the fsync
 * @param replyUs the time from the end of the fsync until the acknowledgement
 */
public record FollowerTimes(long index, long queueUs, long fsyncUs, long replyUs) {}
