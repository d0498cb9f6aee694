package io.raftd.sim;

import io.raftd.node.NodeOptions.Listed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options with which the next process of a simulated machine starts. */
public final class SimCommandLine {
    private final Simulator world;
    private final SimNode node;
    private @Nullable String advertised;
    private @Nullable List<String> join;
    private boolean keepsBootstrap;
    private boolean autopilot;

    SimCommandLine(Simulator world, SimNode node) {
        this.world = world;
        this.node = node;
    }

    /** Sets {@code --advertise}, or removes it. */
    public void advertise(@Nullable String address) {
        advertised = address;
    }

    public String advertised() {
        return advertised == null ? node.address() : advertised;
    }

    /** Puts {@code --join} with these addresses in the place of the founders' list. */
    public void join(List<String> addresses) {
        join = addresses;
    }

    /** Returns {@code --join}, which a node has unless it has {@code --bootstrap}. */
    List<String> join() {
        return bootstrap().isEmpty() ? seeds() : List.of();
    }

    List<String> seeds() {
        return join == null ? world.founders().seeds() : join;
    }

    /** Leaves {@code --bootstrap} in place, although the doctor warns of it. */
    void keepBootstrap() {
        keepsBootstrap = true;
    }

    List<Listed> bootstrap() {
        Founders founders = world.founders();
        boolean founds = join == null
                && founders.list().contains(new Listed(node.id(), node.address()))
                && (!node.hasJoined() || keepsBootstrap || founders.keepList());
        return founds || !world.isOperated() ? founders.list() : List.of();
    }

    void autopilot(boolean on) {
        autopilot = on;
    }

    boolean hasAutopilot() {
        return autopilot;
    }
}
