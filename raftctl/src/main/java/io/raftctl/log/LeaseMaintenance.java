package io.raftctl.log;

/** The log entries that only keep leases going. Listings fold a run of them into one line. */
public final class LeaseMaintenance {
    private LeaseMaintenance() {}

    /** Returns whether an entry's description is that of a renewal or of a check for expiry. */
    public static boolean matches(String description) {
        return description.startsWith("renew ") || description.equals("expire overdue leases");
    }

    /** Describes a run of such entries. */
    public static String describe(long count) {
        return count + " renewals and expiry checks";
    }
}
