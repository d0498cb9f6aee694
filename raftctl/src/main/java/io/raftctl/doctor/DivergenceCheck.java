package io.raftctl.doctor;

import io.raftctl.diagnosis.Answer;
import io.raftctl.diagnosis.Finding;
import io.raftctl.diagnosis.FindingCode;
import io.raftd.client.view.AlarmText;
import io.raftd.client.view.ClusterView.Alarm;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/**
 * A check of {@code raftctl doctor} that finds nodes whose log contradicts the leader's log. Such a
 * conflict arises when a node's data directory is restored from an older copy.
 */
final class DivergenceCheck implements DoctorCheck {
    @Override
    public List<Finding> examine(ClusterFacts facts) {
        List<Finding> findings = new ArrayList<>();
        for (Answer node : Answer.own(facts.now())) {
            for (String code : node.status().getAlarmsList()) {
                if (new Alarm(code, node.name()).isDiverged()) {
                    AlarmText text = AlarmText.of(code, node.status());
                    Step replace = Step.run("member", "replace", node.name(), node.name());
                    findings.add(
                            Finding.of(FindingCode.DIVERGED, node.name(), text.message(), replace)
                                    .advising(AlarmText.steps(code, node.status())));
                }
            }
        }
        return findings;
    }
}
