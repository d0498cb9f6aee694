package io.raftd.sim.files;

import io.raftd.sim.SeededRandom;

import java.util.List;

/**
 * A power loss that first draws its pattern, because independent draws would hardly ever keep all
 * changes, none, or just the first ones.
 */
final class SeededLoss implements PowerLoss {
    private enum Surviving {
        NONE,
        ALL,
        /** The changes survive up to a random point. The last of them may be torn at any byte. */
        FIRST,
        /** Random sectors of any change survive, and some sectors are torn. */
        ANY
    }

    private final SeededRandom random;
    private final Surviving surviving;

    SeededLoss(SeededRandom random) {
        this.random = random;
        surviving = random.pick(List.of(Surviving.values()));
    }

    @Override
    public boolean keepsName() {
        return surviving == Surviving.ALL || (surviving != Surviving.NONE && toss());
    }

    @Override
    public boolean losesDirectory() {
        return surviving == Surviving.NONE || (surviving != Surviving.ALL && toss());
    }

    @Override
    public boolean mayKeepBothNames() {
        return false;
    }

    @Override
    public void replay(List<FileContent.Change> changes, int size, FileBytes durable) {
        int count = switch (surviving) {
            case NONE -> 0;
            case FIRST -> random.below(changes.size() + 1);
            case ALL, ANY -> changes.size();
        };
        for (int i = 0; i < count; i++) {
            keep(changes.get(i), surviving == Surviving.FIRST && i == count - 1, durable);
        }
        if (surviving == Surviving.ANY && size > durable.size() && toss()) {
            durable.growTo(size);
        }
    }

    private void keep(FileContent.Change change, boolean torn, FileBytes durable) {
        byte[] data = change.data();
        if (data == null) {
            if (surviving != Surviving.ANY || toss()) {
                durable.cutTo(change.at());
            }
        } else if (surviving == Surviving.ANY) {
            keepSectors(change.at(), data, durable);
        } else {
            durable.put(change.at(), data, 0, torn ? random.below(data.length + 1) : data.length);
        }
    }

    private void keepSectors(int at, byte[] data, FileBytes durable) {
        for (int from = 0; from < data.length; ) {
            int length = PowerLoss.inSector(at + from, data.length - from);
            if (toss()) {
                int kept = random.withProbability(0.1) ? random.below(length) : length;
                durable.put(at + from, data, from, kept);
            }
            from += length;
        }
    }

    private boolean toss() {
        return random.withProbability(0.5);
    }
}
