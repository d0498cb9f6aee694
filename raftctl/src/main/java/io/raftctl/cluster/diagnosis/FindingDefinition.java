package io.raftctl.cluster.diagnosis;

import java.util.List;

/**
 * The properties of one kind of finding, such as its severity. A finding is a problem that raftctl
 * reports. Each constant of {@link FindingCode} builds its definition by chaining the methods of
 * this class, and nothing changes the definition afterwards.
 */
final class FindingDefinition {
    /**
     * The part that a kind of finding plays in cause and effect. It decides which findings explain
     * which. An explained finding is printed as a consequence of the finding that explains it, and
     * not as a separate problem.
     */
    enum Role {
        /**
         * The default role. Such a finding explains another, or is explained by another, only if
         * {@link #dueTo} or a special case in {@link Causes} says so.
         */
        PLAIN,
        /**
         * A node or a connection has failed. A fault explains each {@link #SYMPTOM} of the same
         * node. If that node is a voter, the fault can also explain an {@link #OUTCOME}.
         */
        FAULT,
        /**
         * A node does not keep up with the cluster, for example because its log lags. A
         * {@link #FAULT} of the same node explains the symptom.
         */
        SYMPTOM,
        /** A consequence for the whole cluster, such as a lost quorum. */
        OUTCOME
    }

    final Severity severity;
    Role role = Role.PLAIN;
    List<FindingCode> causes = List.of();
    boolean lasting;
    boolean withStep;

    private FindingDefinition(Severity severity) {
        this.severity = severity;
    }

    static FindingDefinition error() {
        return new FindingDefinition(Severity.ERROR);
    }

    static FindingDefinition warning() {
        return new FindingDefinition(Severity.WARNING);
    }

    static FindingDefinition note() {
        return new FindingDefinition(Severity.NOTE);
    }

    FindingDefinition as(Role place) {
        role = place;
        return this;
    }

    /**
     * Puts the code and the first step into the one line of {@code health}. The warnings about TLS
     * do that, because a monitoring system shows the operator only that line.
     */
    FindingDefinition withStep() {
        withStep = true;
        return this;
    }

    /**
     * Declares that a finding of one of the given kinds explains a finding of this kind, if both
     * concern the same node. If this kind is an {@link Role#OUTCOME}, which has no node, the
     * explaining finding may concern any voter.
     */
    FindingDefinition dueTo(FindingCode... kinds) {
        causes = List.of(kinds);
        return this;
    }

    /**
     * Marks a problem that neither ends by itself nor stops the cluster, such as a certificate that
     * expires soon. {@code raftctl wait healthy} does not wait for it to end.
     */
    FindingDefinition lasting() {
        lasting = true;
        return this;
    }
}
