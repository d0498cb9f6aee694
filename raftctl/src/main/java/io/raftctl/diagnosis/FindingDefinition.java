package io.raftctl.diagnosis;

import io.raftd.client.view.Reason;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The properties of one kind of finding, that is, of one problem that raftctl can report. Each
 * constant of {@link FindingCode} builds its definition with these methods, and nothing changes it
 * afterwards.
 */
final class FindingDefinition {
    /**
     * Says which other findings a finding explains or is explained by. An explained finding is not
     * reported on its own, but under the one that explains it.
     */
    enum Role {
        /**
         * It explains, and is explained by, only those kinds for which {@link #dueTo} or a special
         * rule in {@link Causes} says so.
         */
        PLAIN,
        /**
         * A node or a link has failed. That explains the symptoms of that node and, if it is a
         * voter, the outcomes.
         */
        FAULT,
        /**
         * A node does not keep up, for example it lags. A fault of that node explains this, if
         * there is one.
         */
        SYMPTOM,
        /** A consequence for the whole cluster, such as a lost quorum. */
        OUTCOME
    }

    final Severity severity;
    Role role = Role.PLAIN;
    Reason.@Nullable Code reason;
    Function<ReasonFinding, Finding> fromReason = ReasonFinding::alarm;
    List<FindingCode> causes = List.of();
    boolean lasting;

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
     * Declares that this kind stands for an alarm that a node raises about itself. The client
     * library reports that alarm under {@code code}, and supplies its wording and advice.
     */
    FindingDefinition from(Reason.Code code) {
        reason = code;
        return this;
    }

    /**
     * Declares that this kind stands for a problem that the client library reports under
     * {@code code}. The given method turns that report into a finding.
     */
    FindingDefinition from(Reason.Code code, Function<ReasonFinding, Finding> method) {
        fromReason = method;
        return from(code);
    }

    /**
     * Names further kinds that explain this one if they are found on the same node. If this kind is
     * an outcome, they may be found on any voter.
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
