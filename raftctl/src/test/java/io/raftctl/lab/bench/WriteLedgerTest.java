package io.raftctl.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.lab.bench.WriteLedger.Verdict;
import io.raftd.protocol.wire.Got;
import org.junit.jupiter.api.Test;

/** Tests how a benchmark compares the values that it reads with the writes that it recorded. */
class WriteLedgerTest {
    private static final int SIZE = 40;

    private final ValueGenerator values = new ValueGenerator(1, SIZE);
    private final WriteLedger ledger = new WriteLedger(10, values);

    private byte[] value(long write) {
        return value(values, write);
    }

    private static byte[] value(ValueGenerator of, long write) {
        byte[] value = of.blank();
        of.stamp(value, write);
        return value;
    }

    private static Got at(long revision) {
        return Got.newBuilder().setModRevision(revision).build();
    }

    @Test
    void ordersWritesByRevision() {
        ledger.acknowledged(3, 7, 20);
        ledger.acknowledged(3, 6, 19);
        assertThat(ledger.after(3, at(20), value(7))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.after(3, at(20), value(6))).isEqualTo(Verdict.WRONG);
        assertThat(ledger.wrongReads()).isEqualTo(1);
        assertThat(ledger.firstProblem())
                .isEqualTo("bench/00000000000003 does not have the value written at revision 20");
    }

    @Test
    void reportsALostWrite() {
        ledger.acknowledged(3, 6, 19);
        ledger.acknowledged(3, 7, 20);
        assertThat(ledger.after(3, at(19), value(6))).isEqualTo(Verdict.WRONG);
        assertThat(ledger.firstProblem())
                .isEqualTo("bench/00000000000003 was read at revision 19, but a write was"
                        + " acknowledged at revision 20");
        assertThat(ledger.after(3, null, new byte[0])).isEqualTo(Verdict.WRONG);
        assertThat(ledger.wrongReads()).isEqualTo(2);
    }

    @Test
    void detectsASingleFlippedBit() {
        ledger.acknowledged(0, 1, 5);
        byte[] value = value(1);
        value[SIZE - 1] ^= 1;
        assertThat(ledger.after(0, at(5), value)).isEqualTo(Verdict.WRONG);
        assertThat(ledger.after(0, at(5), new byte[0])).isEqualTo(Verdict.WRONG);
    }

    @Test
    void acceptsEitherValueAfterAnUnknownOutcome() {
        ledger.acknowledged(3, 7, 20);
        ledger.doubtful(3, 8);
        ledger.doubtful(3, 9);
        assertThat(ledger.after(3, at(20), value(7))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.after(3, at(31), value(8))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.after(3, at(30), value(9))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.firstProblem()).isNull();
        assertThat(ledger.after(3, at(30), value(10))).isEqualTo(Verdict.WRONG);
        assertThat(ledger.firstProblem()).contains("but not by any acknowledged write");
    }

    @Test
    void anotherRunMayHaveWrittenSince() {
        byte[] foreign = value(new ValueGenerator(2, SIZE), 7);
        ledger.acknowledged(3, 7, 20);
        assertThat(ledger.after(3, at(21), foreign)).isEqualTo(Verdict.OVERWRITTEN);
        assertThat(ledger.after(3, at(20), foreign)).isEqualTo(Verdict.WRONG);
        assertThat(ledger.after(3, at(22), new byte[SIZE])).isEqualTo(Verdict.WRONG);
    }

    @Test
    void detectsAStaleReadDuringTheLoad() {
        ledger.acknowledged(3, 6, 19);
        long floor = ledger.revision(3);
        ledger.acknowledged(3, 7, 20);
        assertThat(ledger.during(3, floor, at(19), value(6))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.during(3, floor, at(20), value(7))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.during(3, floor, at(25), value(9))).isEqualTo(Verdict.RIGHT);
        assertThat(ledger.during(3, floor, at(18), value(5))).isEqualTo(Verdict.WRONG);
        assertThat(ledger.during(3, floor, null, new byte[0])).isEqualTo(Verdict.WRONG);
        assertThat(ledger.during(3, floor, at(20), value(6))).isEqualTo(Verdict.WRONG);
        assertThat(ledger.during(4, 0, null, new byte[0])).isEqualTo(Verdict.RIGHT);
    }

    @Test
    void tracksOnlyASampleOfManyKeys() {
        WriteLedger large = new WriteLedger(2 * WriteLedger.MAX_TRACKED, values);
        assertThat(large.isSample()).isTrue();
        large.acknowledged(0, 1, 1);
        large.acknowledged(1, 2, 2);
        large.acknowledged(2 * WriteLedger.MAX_TRACKED - 2, 3, 3);
        assertThat(large.revision(0)).isEqualTo(1);
        assertThat(large.revision(1)).isZero();
        assertThat(large.revision(2 * WriteLedger.MAX_TRACKED - 2)).isEqualTo(3);
        assertThat(new WriteLedger(WriteLedger.MAX_TRACKED, values).isSample()).isFalse();
    }

    /**
     * The ledger stores only a limited number of writes with unknown outcomes. If a write does not
     * fit, the ledger cannot recognize its value later. To avoid a false alarm, the ledger then
     * accepts any newer value of that key.
     */
    @Test
    void unknownOutcomesAreKeptWithinBounds() {
        ledger.acknowledged(3, 0, 1);
        for (int write = 1; write <= WriteLedger.MAX_TRACKED + 1; write++) {
            ledger.doubtful(3, write);
        }
        assertThat(ledger.after(3, at(9), value(WriteLedger.MAX_TRACKED + 1)))
                .isEqualTo(Verdict.RIGHT);
    }

    @Test
    void checksValuesShorterThanTheHeader() {
        ValueGenerator small = new ValueGenerator(1, 3);
        WriteLedger short3 = new WriteLedger(10, small);
        short3.acknowledged(3, 7, 20);
        assertThat(short3.after(3, at(20), value(small, 7))).isEqualTo(Verdict.RIGHT);
        assertThat(short3.after(3, at(20), new byte[3])).isEqualTo(Verdict.WRONG);
        assertThat(short3.after(3, at(21), new byte[3])).isEqualTo(Verdict.OVERWRITTEN);
    }
}
