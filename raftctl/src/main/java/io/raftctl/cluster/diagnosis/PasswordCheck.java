package io.raftctl.cluster.diagnosis;

import io.raftctl.cluster.view.ClusterView;
import io.raftd.text.Step;

import java.util.List;

/** Reports {@link PlainPasswords}. */
final class PasswordCheck implements Rule {
    @Override
    public List<Finding> examine(ClusterView view) {
        if (!PlainPasswords.areUsed(view)) {
            return List.of();
        }
        Step help = Step.run("tls", "--help");
        return List.of(Finding.of(
                        FindingCode.PLAIN_PASSWORDS, List.of(), PlainPasswords.MESSAGE, help)
                .first(Step.of("restart the nodes with --tls DIR --client-certs optional")));
    }
}
