package io.raftctl.sim;

import static io.raftctl.sim.Workstation.strings;
import static io.raftctl.sim.Workstation.text;

import com.google.gson.JsonObject;
import io.raftd.raft.model.Member;
import io.raftd.sim.Check;
import io.raftd.sim.SimNode;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that one trouble is told as one cause, that this comes first, and that no second trouble
 * is hidden behind it.
 */
record CauseCheck(Truth truth, Workstation raftctl) {
    private static final List<String> NETWORK =
            List.of("NETWORK_SPLIT", "BROKEN_LINKS", "NO_CONNECTION");
    private static final List<String> ABSENCE =
            List.of("UNREACHABLE", "LOST_DISK", "DAMAGED", "REMOVED_ANSWERS");
    private static final List<String> NO_SPACE = List.of("ALARM", "LOW_DISK");

    /** A freeze hits several nodes, and no report says that a node has died of its small heap. */
    private static final List<Troubles.Kind> HAS_SEVERAL_CAUSES =
            List.of(Troubles.Kind.FREEZE, Troubles.Kind.SMALL_HEAP);

    /** {@code only} is the one trouble that the cluster has had, or null if more has happened. */
    void check(Troubles.@Nullable Kind only) {
        truth.troubles().awaitSteady();
        Workstation.Result doctor = raftctl.run("doctor");
        while (truth.troubles().hasAutopilotActedSince(doctor.startedAt())) {
            truth.world().run(SimPlan.SECOND);
            doctor = raftctl.run("doctor");
        }
        List<JsonObject> causes = doctor.objects("causes").stream()
                .filter(cause -> !text(cause, "severity").equals("NOTE"))
                .toList();
        if (!truth.judges(
                Check.NO_CAUSE_IS_HIDDEN,
                !doctor.json().has("error") && !names(causes, List.of("NOT_FORMED")))) {
            Violation.unless(
                    truth.voters().stream().map(truth::machine).noneMatch(truth::isInPlace),
                    "The doctor overlooks the cluster: %s",
                    doctor);
            return;
        }
        if (only != null) {
            checkOneCause(only, causes, doctor);
        }
        for (Member member : truth.committed().members()) {
            for (List<String> codes :
                    truth.isKnown(member) ? faults(member) : List.<List<String>>of()) {
                Violation.unless(
                        names(causes, codes, truth.machine(member)),
                        "A cause is hidden, %s of %s: %s",
                        codes,
                        member,
                        doctor);
            }
        }
        for (Troubles.BadLink link : truth.troubles().links()) {
            Violation.unless(
                    !link.cut()
                            || !truth.isInPlace(link.from())
                            || !truth.isInPlace(link.to())
                            || names(causes, NETWORK, link.from(), link.to()),
                    "A cause is hidden, the link from %s to %s: %s",
                    link.from().id(),
                    link.to().id(),
                    doctor);
        }
        causes.stream()
                .filter(cause -> text(cause, "code").equals("NETWORK_SPLIT"))
                .forEach(this::checkSides);
    }

    private void checkOneCause(
            Troubles.Kind only, List<JsonObject> causes, Workstation.Result doctor) {
        List<SimNode> members =
                truth.committed().members().stream().map(truth::machine).toList();
        if (!truth.judges(
                Check.ONE_CAUSE,
                !causes.isEmpty() || members.stream().noneMatch(this::hasMildFault))) {
            return;
        }
        boolean right;
        if (causes.isEmpty()) {
            right = truth.committed().members().stream().allMatch(truth::isSound)
                    && (members.size() == 1
                            || members.stream()
                                    .allMatch(node -> Math.abs(node.clocks().wallOffset()) < 1000));
        } else if (HAS_SEVERAL_CAUSES.contains(only)
                && causes.stream().allMatch(cause -> names(List.of(cause), codes(only)))) {
            right = true;
        } else if (names(causes, List.of("AUTOPILOT_BLOCKED"))) {
            right = causes.size() == 1
                    && !truth.hasName(
                            truth.world().node(strings(causes.get(0), "nodes").get(0)));
        } else {
            right = causes.size() == 1
                    && names(doctor.objects("causes").subList(0, 1), codes(only));
        }
        Violation.unless(right, "One trouble is not one cause, %s: %s", only, doctor);
    }

    /** Returns whether the node has a fault that does no harm under a light load. */
    private boolean hasMildFault(SimNode node) {
        return node.hasSmallHeap()
                || node.diskLatency() > SimNode.DISK_LATENCY
                        && node.diskLatency() < 100 * SimPlan.MILLISECOND
                || truth.troubles().links().stream()
                        .anyMatch(link -> !link.cut() && link.to() == node);
    }

    private static List<String> codes(Troubles.Kind kind) {
        return switch (kind) {
            case CRASH, DESTRUCTION, PAUSE, REUSED_ADDRESS -> List.of("UNREACHABLE");
            case FREEZE -> List.of("SLOW_DISK");
            case ONE_WAY_LINK, CUT_LINK -> List.of("NO_CONNECTION", "NETWORK_SPLIT");
            // A node that has yet to join reports no links.
            case ISOLATION ->
                Stream.concat(NETWORK.stream(), Stream.of("CUT_OFF")).toList();
            case PARTITION -> List.of("NETWORK_SPLIT", "CUT_OFF");
            case SLOW_LINKS ->
                List.of(
                        "LAGGING",
                        "STALLED",
                        "TRANSFER_STALLED",
                        "LATE_CONTACT",
                        "UNSTEADY_CONTACT",
                        "CUT_OFF",
                        "OTHER_CONFIGURATION");
            // The disk of a node that is no member yet shows as a STORAGE_FAULT.
            case HUNG_DISK, SLOW_DISK -> List.of("DISK_STALLED", "SLOW_DISK", "STORAGE_FAULT");
            case FULL_DISK -> List.of("ALARM", "LOW_DISK", "STORAGE_FAULT", "UNREACHABLE");
            case WIPE -> List.of("LOST_DISK");
            case DAMAGE -> List.of("UNREACHABLE", "DAMAGED", "SNAPSHOT_DAMAGED");
            case NEW_ADDRESS, SWAPPED_ADDRESSES -> List.of("MOVED");
            case SMALL_HEAP -> List.of("STATE_SIZE", "UNREACHABLE");
            case CLOCK_JUMP -> List.of("CLOCK_OFFSET");
        };
    }

    /** Returns, for each fault of a member, the codes that may tell it. */
    private List<List<String>> faults(Member member) {
        SimNode node = truth.machine(member);
        if (!truth.answers(member.replica())) {
            return List.of(ABSENCE);
        }
        List<List<String>> faults = new ArrayList<>();
        if (node.isDiskHung()) {
            faults.add(List.of("DISK_STALLED"));
        }
        // A node cannot measure a hung disk, but must still report what it had found before.
        if (node.isDiskHung() ? truth.isLogFull(node) : node.files().space().isFull()) {
            faults.add(NO_SPACE);
        }
        if (!node.address().equals(member.address())) {
            faults.add(List.of("MOVED"));
        }
        return faults;
    }

    private static boolean names(List<JsonObject> causes, List<String> codes, SimNode... nodes) {
        return causes.stream()
                .anyMatch(cause -> codes.contains(text(cause, "code"))
                        && Stream.of(nodes)
                                .map(SimNode::id)
                                .allMatch(strings(cause, "nodes")::contains));
    }

    private void checkSides(JsonObject split) {
        List<SimNode> earlier = new ArrayList<>();
        for (String side : text(split, "message").replaceAll(".*: ", "").split(" [|] ", -1)) {
            List<SimNode> nodes =
                    Stream.of(side.split(" ", -1)).map(truth.world()::node).toList();
            Violation.unless(
                    nodes.stream()
                            .noneMatch(node -> earlier.stream()
                                    .anyMatch(other -> truth.areLinked(node, other))),
                    "The sides are invented: %s",
                    split);
            earlier.addAll(nodes);
        }
    }
}
