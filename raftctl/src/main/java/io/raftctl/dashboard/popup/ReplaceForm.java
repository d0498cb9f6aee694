package io.raftctl.dashboard.popup;

import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.timeline.LeaderChange;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.model.Action;
import io.raftctl.dashboard.model.ActionRunner.Answer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dashboard dialog that puts a new node in a voter's place. */
public final class ReplaceForm extends ActionForm {
    private final String name;

    /** The voter's disk, because its successor may have the same id. */
    private final @Nullable String disk;

    private final FormControl.Input id = new FormControl.Input("New id");
    private final FormControl.Input address = new FormControl.Input("Address");

    /** Creates the form, filled in for a node that waits to join, at best in the voter's place. */
    public ReplaceForm(ClusterView cluster, String name) {
        super('X', "Replace " + name, "Replace");
        this.name = name;
        NodeView voter = cluster.member(name);
        disk = voter == null ? null : voter.diskId();
        Stream.concat(
                        Stream.ofNullable(
                                voter == null ? null : JoinerView.inPlaceOf(voter, cluster)),
                        JoinerView.newcomers(cluster).stream())
                .findFirst()
                .ifPresent(joiner -> {
                    id.fill(joiner.id());
                    address.fill(joiner.address());
                });
    }

    @Override
    List<FormControl> controls() {
        return List.of(id, address);
    }

    @Override
    String confirmation() {
        return name;
    }

    @Override
    @Nullable
    Action action() {
        return id.text().isEmpty() || address.text().isEmpty()
                ? null
                : new Action.Replace(name, id.text(), address.text());
    }

    @Override
    String command() {
        return "member replace " + name + " " + id.text() + " " + address.text();
    }

    @Override
    String progress(ClusterView cluster) {
        return "Replacing " + name + " with " + id.text();
    }

    @Override
    boolean isVisibleIn(ClusterView cluster) {
        return cluster.quorum() != null
                && !cluster.joint()
                && cluster.members().stream()
                        .noneMatch(member -> Objects.equals(member.diskId(), disk));
    }

    @Override
    List<PopupLine> result(Answer answer, ClusterView cluster, List<LeaderChange> changes) {
        return List.of(PopupLine.good(id.text() + " has replaced " + name + "."
                + (isVisibleIn(cluster) ? " " + voters(cluster) : "")));
    }
}
