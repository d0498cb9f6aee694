package io.raftctl.doctor;

import io.raftctl.output.Tone;
import io.raftd.protocol.ErrorCode;

import java.util.List;

/**
 * The overall result of {@code raftctl doctor}. It determines the command's exit code. The
 * constants are ordered from best to worst.
 */
enum DiagnosisVerdict {
    /** There are no warnings or errors. */
    HEALTHY(ErrorCode.OK, Tone.GOOD),
    DEGRADED(ErrorCode.DEGRADED, Tone.WARNING),
    /** The cluster cannot serve requests. */
    UNAVAILABLE(ErrorCode.DEGRADED, Tone.BAD),
    /** Replicas have conflicting data, or a term has two leaders. */
    DIVERGED(ErrorCode.DIVERGED, Tone.BAD);

    private final ErrorCode code;
    private final Tone tone;

    DiagnosisVerdict(ErrorCode code, Tone tone) {
        this.code = code;
        this.tone = tone;
    }

    static DiagnosisVerdict of(List<Finding> findings) {
        DiagnosisVerdict worst = HEALTHY;
        for (Finding finding : findings) {
            DiagnosisVerdict verdict = of(finding.code());
            worst = verdict.compareTo(worst) > 0 ? verdict : worst;
        }
        return worst;
    }

    private static DiagnosisVerdict of(FindingCode code) {
        if (code.isDivergence()) {
            return DIVERGED;
        }
        if (code.isOutage()) {
            return UNAVAILABLE;
        }
        return code.severity() == Severity.NOTE ? HEALTHY : DEGRADED;
    }

    int exit() {
        return code.exit();
    }

    Tone tone() {
        return tone;
    }
}
