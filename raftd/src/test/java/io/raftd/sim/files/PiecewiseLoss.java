package io.raftd.sim.files;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;

/**
 * A power loss in which the caller decides on each name, size and sector by itself.
 *
 * @param keepsMetadata whether the next change of a name or a size survives
 * @param keptBytes how many survive of the bytes that a write has put into one sector
 */
record PiecewiseLoss(BooleanSupplier keepsMetadata, IntUnaryOperator keptBytes)
        implements PowerLoss {
    @Override
    public boolean keepsName() {
        return keepsMetadata.getAsBoolean();
    }

    @Override
    public boolean losesDirectory() {
        return !keepsName();
    }

    @Override
    public boolean mayKeepBothNames() {
        return true;
    }

    @Override
    public void replay(List<FileContent.Change> changes, int size, FileBytes durable) {
        for (FileContent.Change change : changes) {
            if (change.resizes() && keepsMetadata.getAsBoolean()) {
                durable.resize(change.at() + change.length());
            }
            byte[] data = change.data();
            for (int from = 0; data != null && from < data.length; ) {
                int length = PowerLoss.inSector(change.at() + from, data.length - from);
                int kept = keptBytes.applyAsInt(length);
                if (kept > 0) {
                    durable.put(change.at() + from, data, from, kept);
                }
                from += length;
            }
        }
    }
}
