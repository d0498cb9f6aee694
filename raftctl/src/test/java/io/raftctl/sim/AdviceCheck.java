package io.raftctl.sim;

import static io.raftctl.sim.Workstation.objects;
import static io.raftctl.sim.Workstation.strings;
import static io.raftctl.sim.Workstation.text;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import com.google.gson.JsonObject;
import io.raftd.node.NodeStatus;
import io.raftd.protocol.ErrorCode;
import io.raftd.sim.Check;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Violation;
import io.raftd.sim.files.FreeSpace;
import io.raftd.text.ManualAction;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Checks that advice works. It takes the steps that raftctl gives as JSON, and those that a node
 * prints when it refuses to start. Of several findings, it picks any.
 */
record AdviceCheck(Truth truth, Writer writer, Workstation raftctl, SeededRandom random) {
    /** Three sides of nine nodes have 27 broken links, which may be mended one by one. */
    private static final int MAX_FINDINGS = 40;

    /** Follows the doctor. Returns true at a healthy cluster, and false if it leads to recovery. */
    boolean mend() {
        truth.troubles().awaitSteady();
        for (int round = 0; ; round++) {
            Workstation.Result doctor = raftctl.run("doctor");
            Violation.unless(round < MAX_FINDINGS, "Advice does not end: %s", doctor);
            List<JsonObject> findings = doctor.objects("findings").stream()
                    .filter(finding -> (!text(finding, "severity").equals("NOTE")
                                    || text(finding, "code").equals("WAITING")
                                            && random.withProbability(0.3))
                            && objects(finding, "steps").stream().anyMatch(AdviceCheck::acts))
                    .toList();
            correctAddresses(doctor);
            boolean goesOn = true;
            if (doctor.exit() == ErrorCode.UNREACHABLE.exit()
                    || doctor.objects("findings").stream()
                            .anyMatch(finding -> text(finding, "code").equals("NOT_FORMED"))) {
                // No member can say who the members are.
                goesOn = perform(
                        ManualAction.START,
                        truth.world().nodes().stream()
                                .filter(node -> node.hasJoined()
                                        && (node.server() == null || node.isPaused()))
                                .toList());
            } else if (!findings.isEmpty()) {
                goesOn = follow(objects(random.pick(findings), "steps"));
            } else if (text(doctor.json(), "health").equals("healthy")) {
                Violation.unless(
                        writer.commitsWithin(truth.commitBound()),
                        "The verdict is too good: nothing commits: %s",
                        doctor);
                return true;
            }
            if (!goesOn) {
                Violation.unless(
                        truth.isQuorumGone(), "Advice leads to recovery without need: %s", doctor);
                return false;
            }
            pause(random.below(2 * SECOND));
        }
    }

    /** No manual action names this step, so the operator goes by the text. */
    private void correctAddresses(Workstation.Result result) {
        for (SimNode node : truth.world().nodes()) {
            String said = result.json().toString();
            String restart = "restart " + node.id() + " with ";
            if (said.contains(restart + "the right --advertise")
                    || said.contains(restart + "--advertise " + node.address())
                            && random.withProbability(0.3)) {
                truth.troubles().advertise(node, null);
            }
        }
    }

    /** Returns whether the step does more than to show something. */
    private static boolean acts(JsonObject step) {
        List<String> words = strings(step, "arguments");
        return text(step, "kind").equals("next")
                && (!text(step, "deed").isEmpty()
                        || Stream.of("member", "leader", "snapshot", "wait")
                                        .anyMatch(words::contains)
                                && !words.contains("list"));
    }

    /** Takes the steps, and returns false if they lead to recovery. */
    boolean follow(List<JsonObject> steps) {
        boolean stuck = false;
        for (JsonObject step : steps) {
            if (text(step, "kind").equals(stuck ? "otherwise" : "next")) {
                String manualAction = text(step, "deed").toUpperCase(Locale.ROOT);
                if (manualAction.equals(ManualAction.RECOVER.name())) {
                    return false;
                }
                stuck = !manualAction.isEmpty()
                        && !perform(
                                ManualAction.valueOf(manualAction),
                                strings(step, "nodes").stream()
                                        .map(truth.world()::node)
                                        .toList());
                if (!stuck && !strings(step, "arguments").isEmpty()) {
                    stuck = !run(strings(step, "arguments")) && manualAction.isEmpty();
                }
            }
        }
        return true;
    }

    /**
     * A command may run into a fault that nothing has shown yet, but it must not be refused, unless
     * it has itself brought that fault to light.
     */
    private boolean run(List<String> words) {
        Violation.unless(
                !words.contains(Orders.TYPO)
                        || truth.world().nodes().stream()
                                .filter(node -> words.contains(node.id()))
                                .filter(node -> node.commandLine().advertised().equals(Orders.TYPO))
                                .noneMatch(truth::isInPlace),
                "Help does harm: advice names an address at which nothing answers: %s",
                words);
        boolean mayUncover =
                words.contains("update") && truth.world().leader() == null && hidesACutLink();
        truth.judges(Check.ADVICE_IS_ACCEPTED, !mayUncover);
        Workstation.Result result = raftctl.run(
                words.contains("wait") && !words.contains("--timeout")
                        ? Stream.concat(words.stream(), Stream.of("--timeout", "15s"))
                                .toList()
                        : words);
        Violation.unless(
                Stream.of(
                                        ErrorCode.USAGE,
                                        ErrorCode.REFUSED,
                                        ErrorCode.NOT_FOUND,
                                        ErrorCode.MISMATCH)
                                .noneMatch(code -> code.exit() == result.exit())
                        || result.exit() == ErrorCode.REFUSED.exit() && mayUncover,
                "Advice is refused: %s",
                result);
        correctAddresses(result);
        return result.exit() == 0;
    }

    /** Returns whether a link is cut to a member that has moved, where no node has tried it yet. */
    private boolean hidesACutLink() {
        return truth.troubles().links().stream()
                .anyMatch(link ->
                        link.cut() && truth.answers(link.to()) && !truth.isInPlace(link.to()));
    }

    /** Returns whether the manual action could be done to at least one of the nodes. */
    private boolean perform(ManualAction manualAction, List<SimNode> nodes) {
        boolean done = false;
        for (SimNode node : nodes) {
            if (truth.troubles().isScrapped(node)) {
                continue;
            }
            truth.world().timeline().add(node.id(), "deed: " + manualAction);
            switch (manualAction) {
                case START -> start(node);

                case START_EMPTY -> {
                    node.commandLine().join(truth.addressesOfVoters());
                    truth.troubles().startEmpty(node);
                }
                case STOP -> node.kill();
                case REBUILD_LOG -> {
                    node.kill();
                    start(node);
                }
                case FREE_DISK -> node.files().space().setFree(FreeSpace.AMPLE);
                case MEND_DISK -> {
                    node.hangDisk(false);
                    node.resetDisk();
                    outwaitSnapshotAlarm(node);
                }
                case MEND_LINK -> truth.troubles().mendLinks(nodes);
                case ADD_MEMORY -> {
                    node.kill();
                    node.heap(null);
                    start(node);
                }
                case SET_CLOCK -> node.clocks().wallOffset(0);
                case RECOVER -> throw new IllegalArgumentException("a recovery ends the run");
            }
            done |= manualAction != ManualAction.START || node.isUp() && !isEmpty(node);
        }
        pause(SECOND / 10);
        return done;
    }

    private boolean isEmpty(SimNode node) {
        return truth.member(node) == null
                && node.status() != null
                && node.status().cluster() == null
                && !node.damage().isDamaged();
    }

    /** The advice says that the alarm ends an hour after the node has a sound snapshot. */
    private void outwaitSnapshotAlarm(SimNode node) {
        NodeStatus status = node.status();
        if (status != null && !status.snapshots().damage().isEmpty()) {
            writer.rest(3600 * SECOND);
        }
    }

    /** Starts a node, with the memory, the space and the log that its own errors ask for. */
    private void start(SimNode node) {
        if (node.isPaused() && random.withProbability(0.5)) {
            node.resume();
            if (truth.troubles().links().stream().anyMatch(link -> link.touches(node))) {
                // Its connections look sound until they time out.
                truth.troubles().changed();
            }
        } else if (node.isPaused()) {
            node.kill();
        }
        if (node.isUp() || truth.troubles().isDestroyed(node)) {
            return;
        }
        if (node.lastStatus() != null
                && node.isTooSmallFor(node.lastStatus().machine().size().bytes())) {
            node.heap(null);
        }
        node.files().space().setFree(FreeSpace.AMPLE);
        if (node.damage().isDamaged()
                && raftctl.run("wait", "leader", "--timeout", "3s").exit() == 0) {
            rebuildLog(node);
        }
        node.startIfDown();
    }

    private void rebuildLog(SimNode node) {
        Workstation.Result result = raftctl.runOn(node, "log", "rebuild");
        if (result.exit() == 0 && result.json().get("changed").getAsBoolean()) {
            node.damage().droppedLog(requireNonNull(node.lastStatus()).self());
        }
    }

    private void pause(long time) {
        truth.world().events().run(truth.world().events().now() + time);
    }
}
