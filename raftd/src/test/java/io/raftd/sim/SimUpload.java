package io.raftd.sim;

import io.raftd.node.port.Input.UploadSnapshot;
import io.raftd.node.port.Input.UploadSnapshot.Step;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.UploadStatus;
import io.raftd.node.port.UploadStatus.State;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An operator who uploads a file to a node, and goes on after the node's crashes. Unlike raftctl,
 * it does not ask the leader first, so only the nodes stand between a wrong file and the state.
 */
final class SimUpload {
    private static final int CHUNKS = 8;

    private final Simulator world;
    private final SimNode node;
    private final CarriedFile file;
    private final long pause;
    private CapturedReply<UploadStatus> last = new CapturedReply<>();
    private int askedProcess = -1;
    private boolean stopped;

    /** Begins at once, and sends a request after each {@code pause} ns. */
    SimUpload(Simulator world, SimNode node, CarriedFile file, long pause) {
        this.world = world;
        this.node = node;
        this.file = file;
        this.pause = pause;
        step();
    }

    void stop() {
        stopped = true;
    }

    @Nullable
    State state() {
        UploadStatus status = last.value();
        return status == null ? null : status.state();
    }

    /** Returns the reason why the node has finally refused the file, or null. */
    @Nullable
    String refusal() {
        Reason reason = last.refusal();
        return reason == Reason.UNSAFE || reason == Reason.FAILED ? last.message() : null;
    }

    private void step() {
        if (stopped || refusal() != null || state() == State.KEPT || state() == State.REACHED) {
            return;
        }
        if (node.isUp() && (last.isAnswered() || askedProcess != node.starts())) {
            UploadStatus status = last.value();
            int size = file.bytes().length;
            int from = status == null ? 0 : (int) status.bytes();
            int to = status == null ? 0 : Math.min(size, from + size / CHUNKS + 1);
            last = new CapturedReply<>();
            askedProcess = node.starts();
            node.offer(new UploadSnapshot(
                    file.cluster(),
                    file.snapshot(),
                    status == null ? Step.BEGIN : Step.CONTINUE,
                    from,
                    Arrays.copyOfRange(file.bytes(), from, to),
                    last));
        }
        world.events().after(pause, this::step);
    }
}
