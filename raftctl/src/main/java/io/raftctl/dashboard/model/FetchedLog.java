package io.raftctl.dashboard.model;

import io.raftctl.log.RecentEntries;

/**
 * The last entries of a node's log, as the dashboard fetched them.
 *
 * @param seenMs the time of the fetch, in ms since the epoch
 */
public record FetchedLog(String node, RecentEntries tail, long seenMs) {}
