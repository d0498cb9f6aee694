package io.raftd.raft.model;

/** A cluster member: a replica and the {@code host:port} at which its peers reach it. */
public record Member(ReplicaId replica, String address) {}
