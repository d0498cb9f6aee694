package io.raftctl.diagnosis;

import io.raftd.client.view.Reason;
import io.raftd.text.Step;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The columns of a row in {@link FindingCode}. Only that table sets them. */
final class Traits {
    /** The place of a kind among causes and effects. */
    enum Role {
        /** The finding explains only the kinds that list it in {@link Traits#dueTo}. */
        PLAIN,
        /** A node or a link has failed, which explains its symptoms and the outcomes. */
        FAULT,
        /** A node does not keep up, for whatever reason. */
        SYMPTOM,
        /** What the faults mean for the whole cluster and its clients. */
        OUTCOME
    }

    final Severity severity;
    Role role = Role.PLAIN;
    Reason.@Nullable Code reason;
    Function<ProblemAdvice, List<Step>> advice = ProblemAdvice::alarm;

    @Nullable
    Function<Reason, Step> next;

    List<FindingCode> causes = List.of();
    boolean lasting;

    private Traits(Severity severity) {
        this.severity = severity;
    }

    static Traits error() {
        return new Traits(Severity.ERROR);
    }

    static Traits warning() {
        return new Traits(Severity.WARNING);
    }

    static Traits note() {
        return new Traits(Severity.NOTE);
    }

    Traits as(Role place) {
        role = place;
        return this;
    }

    /** Derives this kind from a reason of {@code health}, with the advice of the node's alarm. */
    Traits from(Reason.Code code) {
        reason = code;
        return this;
    }

    Traits from(Reason.Code code, Function<ProblemAdvice, List<Step>> steps) {
        advice = steps;
        return from(code);
    }

    /** Sets the command for scripts, in place of the first one of the advice. */
    Traits next(Function<Reason, Step> command) {
        next = command;
        return this;
    }

    Traits next(String... words) {
        return next(unused -> Step.run(List.of(words)));
    }

    /** Sets the kinds that explain this one: on its node, or on any voter if it is an outcome. */
    Traits dueTo(FindingCode... kinds) {
        causes = List.of(kinds);
        return this;
    }

    /** Marks a problem that does not end by itself, and does not stop the cluster. */
    Traits lasting() {
        lasting = true;
        return this;
    }
}
