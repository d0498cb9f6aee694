package io.raftctl.sim;

import io.raftd.sim.SimNode;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A command that the operator gives.
 *
 * @param holds whether the requested state holds
 * @param isSafe whether nothing stands in its way, so that it must succeed
 * @param subject the machine that a fault in the middle of the command is most likely to hit
 */
record Order(List<String> words, BooleanSupplier holds, BooleanSupplier isSafe, SimNode subject) {
    Order(String line, BooleanSupplier holds, BooleanSupplier isSafe, SimNode subject) {
        this(List.of(line.split(" ")), holds, isSafe, subject);
    }
}
