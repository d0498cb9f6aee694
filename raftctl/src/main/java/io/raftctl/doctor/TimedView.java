package io.raftctl.doctor;

import io.raftd.client.view.ClusterView;

/** The cluster at one moment, by a monotonic clock. */
record TimedView(long atMs, ClusterView view) {}
