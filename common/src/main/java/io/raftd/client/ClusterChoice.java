package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Welcome;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which cluster a client talks to when its endpoints may lead to several: the one that it was told;
 * otherwise the one whose members explain every endpoint that answered. Once a request has been
 * sent, the choice is final. Pure.
 */
final class ClusterChoice {
    private final Set<Endpoint> given;
    /** The last welcome at each endpoint, in the order in which they answered. */
    private final Map<Endpoint, Welcome> answers = new LinkedHashMap<>();

    private ByteString chosen;
    private boolean isFinal;

    /** {@code told} is empty when any cluster will do. */
    ClusterChoice(List<Endpoint> given, ByteString told) {
        this.given = new LinkedHashSet<>(given);
        this.chosen = told;
        this.isFinal = !told.isEmpty();
    }

    /** The cluster to talk to, as far as is known; empty while no node named one. */
    ByteString chosen() {
        return chosen;
    }

    boolean isFinal() {
        return isFinal;
    }

    /** From now on no other cluster will do. */
    void settle() {
        isFinal = !chosen.isEmpty();
    }

    /** Whether a node that says so belongs to another cluster than the chosen one. */
    boolean isForeign(ByteString cluster) {
        return !cluster.isEmpty() && !chosen.isEmpty() && !cluster.equals(chosen);
    }

    /** A node has said which cluster it belongs to, and who else does. */
    void answered(Endpoint at, Welcome welcome) {
        answers.put(at, welcome);
        if (!isFinal) {
            Set<ByteString> clusters = clusters();
            Set<ByteString> fitting = fitting(clusters);
            Set<ByteString> best = fitting.size() == 1 ? fitting : clusters;
            chosen = best.isEmpty() ? ByteString.EMPTY : best.iterator().next();
        }
    }

    /** The welcomes of the chosen cluster's nodes. */
    List<Welcome> own() {
        return answers.values().stream()
                .filter(welcome -> welcome.getCluster().equals(chosen))
                .toList();
    }

    /** Whether nothing tells which of several clusters is meant. */
    boolean isAmbiguous() {
        if (isFinal || answers.size() < 2) {
            return false;
        }
        Set<ByteString> clusters = clusters();
        return clusters.size() > 1 && fitting(clusters).size() != 1;
    }

    /** Whether the endpoint was given and is no address of a member, so that it is worth asking. */
    boolean isUnexplained(Endpoint endpoint) {
        return given.contains(endpoint)
                && !answers.containsKey(endpoint)
                && !hasMember(chosen, endpoint.toString());
    }

    private Set<ByteString> clusters() {
        Set<ByteString> clusters = new LinkedHashSet<>();
        for (Welcome welcome : answers.values()) {
            if (!welcome.getCluster().isEmpty()) {
                clusters.add(welcome.getCluster());
            }
        }
        return clusters;
    }

    private Set<ByteString> fitting(Set<ByteString> clusters) {
        Set<ByteString> fitting = new LinkedHashSet<>();
        for (ByteString cluster : clusters) {
            if (explainsAll(cluster)) {
                fitting.add(cluster);
            }
        }
        return fitting;
    }

    /** Whether each endpoint given that answered is one of the cluster's, or should be. */
    private boolean explainsAll(ByteString cluster) {
        for (Endpoint endpoint : given) {
            Welcome there = answers.get(endpoint);
            if (there != null
                    && !there.getCluster().isEmpty()
                    && !there.getCluster().equals(cluster)
                    && !hasMember(cluster, endpoint.toString())
                    && !hasMember(cluster, there.getAddress())) {
                return false;
            }
        }
        return true;
    }

    private boolean hasMember(ByteString cluster, String address) {
        for (Welcome welcome : answers.values()) {
            if (welcome.getCluster().equals(cluster)) {
                for (MemberInfo member : welcome.getMembersList()) {
                    if (member.getAddress().equals(address)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Each cluster with the nodes that answered for it, for people. */
    String describe() {
        StringBuilder text = new StringBuilder();
        for (ByteString cluster : clusters()) {
            text.append(text.isEmpty() ? "" : " and ").append(name(cluster));
            String before = " (";
            for (Map.Entry<Endpoint, Welcome> answer : answers.entrySet()) {
                if (answer.getValue().getCluster().equals(cluster)) {
                    text.append(before).append(answer.getValue().getNode());
                    text.append(" at ").append(answer.getKey());
                    before = ", ";
                }
            }
            text.append(')');
        }
        return text.toString();
    }

    /** A cluster's id as people write it. */
    static String name(ByteString cluster) {
        return cluster.size() == Uuids.BYTES
                ? Uuids.uuid(cluster).toString()
                : "of an id that is none";
    }
}
