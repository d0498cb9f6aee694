package io.raftctl.doctor;

import io.raftctl.cluster.PlainPasswords;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftd.text.Step;

import java.util.List;

/** A check of {@code raftctl doctor} that reports {@link PlainPasswords}. */
final class PasswordCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        if (!PlainPasswords.areUsed(facts.now())) {
            return List.of();
        }
        Step help = Step.run("tls", "--help");
        return List.of(Finding.of(
                        FindingCode.PLAIN_PASSWORDS, List.of(), PlainPasswords.MESSAGE, help)
                .first(Step.of("restart the nodes with --tls DIR --client-certs optional")));
    }
}
