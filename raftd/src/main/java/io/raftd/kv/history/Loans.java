package io.raftd.kv.history;

import io.raftd.kv.tree.Cell;
import io.raftd.node.port.Excerpt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What the newest changes borrow. It takes as many changes as would fill the allowance if each had
 * its old value, so borrowing never makes a history shorter.
 */
final class Loans {
    private final List<Loan> loans = new ArrayList<>();
    private long room;

    /** {@code bytes} is at least the size of the lender without its own old value. */
    private record Loan(long lender, long borrower, int bytes) {
        RecordedChange read(ChangeSource source) throws UnreadableChange {
            try {
                RecordedChange change = source.at(lender).withoutBefore();
                if (change.length() > bytes) {
                    throw new UnreadableChange(lender, "the change belongs elsewhere");
                }
                return change;
            } catch (UnreadableChange e) {
                throw e.neededBy(borrower);
            }
        }
    }

    /**
     * Starts a count of lenders. The heap limits the allowance too, because the excerpt is built
     * there.
     */
    Loans(HistorySpace space, long allowance) {
        room = Math.min(allowance, space.shortBytes());
    }

    boolean isFull() {
        return room <= 0;
    }

    /** Counts a change. Lenders before {@code intactFrom} are lost already. */
    void add(RecordedChange change, long intactFrom) {
        int whole = ChangeFormat.FIXED.length(change) + change.absentBytes();
        room -= whole;
        if (change.needs() < change.position() && change.needs() >= intactFrom) {
            Cell after = change.after();
            int lent = whole - (after == null ? 0 : after.value().length());
            loans.add(new Loan(
                    change.needs(), change.revision(), lent + ChangeFormat.MAX_COMPACT_EXCESS));
        }
    }

    /**
     * Returns an empty excerpt with room for the lenders before {@code end}, and forgets the
     * others.
     */
    Excerpt excerptBefore(long end) {
        loans.removeIf(loan -> loan.lender >= end);
        loans.sort(Comparator.comparingLong(Loan::lender));
        return new Excerpt(
                end, loans.size(), loans.stream().mapToInt(Loan::bytes).sum());
    }

    /** Copies the lenders from a position on, newest first. Returns whether older ones remain. */
    boolean copy(ChangeSource source, long from, Excerpt to) throws UnreadableChange {
        while (!loans.isEmpty() && loans.get(loans.size() - 1).lender >= from) {
            Loan loan = loans.remove(loans.size() - 1);
            RecordedChange lender = loan.read(source);
            to.prepend(loan.lender, out -> lender.format().encode(lender, out));
        }
        return !loans.isEmpty();
    }

    /**
     * Works like {@link #copy} for a source that may lack some lenders, because its node has
     * thinned it meanwhile. The {@link LenderCheck} finds their borrowers.
     */
    boolean copyReadable(ChangeSource source, long from, Excerpt to) {
        while (true) {
            try {
                return copy(source, from, to);
            } catch (UnreadableChange missing) {
                loans.removeIf(loan -> loan.borrower <= missing.borrower());
            }
        }
    }
}
