package io.raftctl.doctor;

import io.raftctl.view.ClusterView;

/** The result of one status poll of the cluster, with its time on a monotonic clock. */
record TimedView(long atMs, ClusterView view) {}
