package io.raftctl.dashboard.view;

import io.raftctl.cli.output.ShortText;
import io.raftctl.cluster.timeline.Campaign;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Glyph;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.names.NodeRole;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Voters;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The panel that shows an election while it goes on, or why none has begun. */
final class ElectionPanel {
    private final DashboardState state;
    private final Canvas canvas;
    private final List<NodeItem> voters;
    private final int names;
    /** The headline, and a line for each voter. */
    private final List<Spans> lines = new ArrayList<>();

    private ElectionPanel(DashboardState state, Canvas canvas) {
        this.state = state;
        this.canvas = canvas;
        voters = NodeItem.all(state).stream()
                .filter(node -> node.view().isVoter())
                .toList();
        names = Math.min(
                canvas.columns() / 3,
                voters.stream()
                        .mapToInt(node -> canvas.width(node.name()))
                        .max()
                        .orElse(0));
    }

    /** Adds the panel if a node campaigns or the cluster has no leader. Returns whether it did. */
    static boolean add(Layout layout, DashboardState state) {
        return new ElectionPanel(state, layout.inside()).add(layout);
    }

    private boolean add(Layout layout) {
        List<NodeItem> candidates =
                voters.stream().filter(NodeItem::isCandidate).toList();
        boolean leaderless = !state.isSilent()
                && !voters.isEmpty()
                && voters.getFirst().cluster().leader() == null;
        if (candidates.isEmpty() && !leaderless) {
            return false;
        }
        String conclusion = candidates.isEmpty() ? waiting() : campaign(candidates);
        List<String> last = canvas.wrap(conclusion, canvas.columns());
        Long ms = leaderless ? state.leaderlessMs() : null;
        String title = candidates.isEmpty() ? "No leader" : "Election in progress";
        Panel panel = Panel.of(title, inside -> draw(inside, last))
                .titled(leaderless ? CellStyle.BAD : CellStyle.WARNING)
                .noted(ms == null ? "" : "no leader for " + ShortText.age(ms));
        layout.add(0, panel).rows(1 + last.size(), lines.size() + last.size());
        return true;
    }

    /** If there is no space for all voters, the conclusion stays. */
    private void draw(Canvas inside, List<String> conclusion) {
        int rows = Math.max(1, Math.min(lines.size(), inside.rows() - conclusion.size()));
        for (int row = 0; row < rows; row++) {
            inside.put(0, row, lines.get(row));
        }
        for (int i = 0; i < conclusion.size(); i++) {
            inside.put(0, rows + i, conclusion.get(i), CellStyle.PLAIN);
        }
    }

    /** Adds the lines for a cluster without a candidate, and returns the conclusion. */
    private String waiting() {
        lines.add(Spans.of("No node is asking for votes yet", CellStyle.STRONG));
        for (NodeItem voter : voters) {
            Status status = voter.nodeState().status();
            if (status == null) {
                lines.add(line(
                        Glyph.DOWN,
                        CellStyle.BAD,
                        voter.name(),
                        "no answer" + silence(voter.name())));
            } else if (NodeRole.LEADER.is(status.getRole())) {
                lines.add(line(
                        Glyph.WARNING,
                        CellStyle.WARNING,
                        voter.name(),
                        "still leader of term " + status.getTerm() + ", without a quorum"));
            } else if (voter.view().isRebuilding()) {
                lines.add(line(
                        Glyph.WARNING,
                        CellStyle.WARNING,
                        voter.name(),
                        "cannot vote until its log is rebuilt"));
            } else {
                lines.add(line(
                        Glyph.UP,
                        CellStyle.GOOD,
                        voter.name(),
                        "waiting for its election timeout"));
            }
        }
        return "An election needs " + Voters.majority(voters.size()) + " of the "
                + Phrases.count(voters.size(), "voter") + ".";
    }

    /** Adds the lines about the first candidate, and returns the conclusion. */
    private String campaign(List<NodeItem> candidates) {
        NodeItem candidate = candidates.getFirst();
        Status status = Objects.requireNonNull(candidate.nodeState().status());
        boolean preVote = NodeRole.PRECANDIDATE.is(status.getRole());
        Campaign campaign = Campaign.of(
                        candidate.name(),
                        status.getTerm() + (preVote ? 1 : 0),
                        preVote,
                        status.getVotersList().stream().map(MemberInfo::getNode).toList(),
                        state.events())
                .without(voter -> candidate.problemWith(voter) != null);
        lines.add(Spans.of(headline(campaign, status), CellStyle.STRONG));
        for (Campaign.Ballot answer : campaign.answers()) {
            boolean rival = candidates.stream()
                    .skip(1)
                    .anyMatch(node -> node.name().equals(answer.voter()));
            String words = campaign.words(answer)
                    + (answer.isMissing() ? silence(answer.voter()) : "")
                    + (rival ? "; it campaigns too" : "");
            lines.add(
                    answer.granted()
                            ? line(Glyph.UP, CellStyle.GOOD, answer.voter(), words)
                            : answer.isMissing()
                                    ? line(Glyph.DOWN, CellStyle.BAD, answer.voter(), words)
                                    : line(
                                            Glyph.WARNING,
                                            CellStyle.WARNING,
                                            answer.voter(),
                                            words));
        }
        return campaign.missing(name -> voters.stream()
                .anyMatch(node -> node.name().equals(name)
                        && (node.nodeState().isLive() || node.view().witness() != null)));
    }

    /** If the status does not count the attempts, as in an old recording, the journal has to do. */
    private String headline(Campaign campaign, Status status) {
        if (!status.hasCampaign()) {
            return campaign.headlineSoFar();
        }
        String attempt =
                campaign.request() + ": attempt " + status.getCampaign().getAttempt();
        String next = attempt
                + String.format(
                        Locale.ROOT,
                        ", the next in %.1f s",
                        status.getCampaign().getNextAttemptMs() / 1e3);
        return canvas.width(next) <= canvas.columns() ? next : attempt;
    }

    /** Returns for how long a voter has answered nobody, if it is down and that time is known. */
    private String silence(String voter) {
        return voters.stream()
                .filter(node -> node.name().equals(voter) && !node.nodeState().isLive())
                .flatMap(node -> Stream.ofNullable(state.silentMs(node.nodeState())))
                .map(ms -> " for " + ShortText.age(ms))
                .findFirst()
                .orElse("");
    }

    private Spans line(Glyph glyph, CellStyle style, String voter, String words) {
        String name = TextBlock.pad(canvas, canvas.fitName(voter, names), names);
        return Spans.of("  " + canvas.glyph(glyph) + " " + name, style)
                .add("  " + words, CellStyle.PLAIN);
    }
}
