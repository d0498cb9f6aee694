package io.raftctl.dashboard;

import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.LinkProblem;
import io.raftd.text.WireText;

import java.util.ArrayList;
import java.util.List;

/** Gives the status in a recording of an old release the fields on which a view relies. */
public final class RecordedStatus {
    /** What a node that reports no need of its own needs beside its log. */
    private static final long SPARE_BYTES = 512L << 20;

    private RecordedStatus() {}

    /** Changes nothing in the status of a current node. */
    public static Status complete(Status recorded) {
        Status.Builder status = recorded.toBuilder();
        if (!status.hasHintAdvice() && !status.getHint().isEmpty()) {
            status.setHintAdvice(WireAdvice.encode(WireText.advice(status.getHint())));
        }
        if (!status.hasDiskUsage() && status.getDiskFreeBytes() > 0) {
            status.getDiskUsageBuilder().setNeededBytes(status.getLogBytes() + SPARE_BYTES);
        }
        if (status.getBrokenLinksCount() == 0
                || status.getBrokenLinks(0).getNode().isEmpty()) {
            completeLinks(status);
        }
        return status.build();
    }

    /** If two members share an id, the first problem is that of the voter, whose disk is lost. */
    private static void completeLinks(Status.Builder status) {
        List<MemberInfo> members = new ArrayList<>(status.getVotersList());
        members.addAll(status.getLearnersList());
        for (int i = 0; i < status.getProblemsCount(); i++) {
            LinkProblem problem = WireText.linkProblem(status.getProblems(i));
            if (i == status.getBrokenLinksCount()) {
                MemberInfo peer = members.stream()
                        .filter(member -> member.getNode().equals(problem.peer()))
                        .findFirst()
                        .orElse(MemberInfo.getDefaultInstance());
                members.remove(peer);
                status.addBrokenLinksBuilder()
                        .setDisk(peer.getDisk())
                        .setAddress(peer.getAddress());
            }
            status.getBrokenLinksBuilder(i)
                    .setNode(problem.peer())
                    .setKind(WireAdvice.encode(problem.kind()))
                    .setCause(problem.cause());
        }
    }
}
