package io.raftctl.cluster.view;

import io.raftd.client.Contact;
import io.raftd.names.AlarmCode;
import io.raftd.names.MemberState;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One node in a {@link ClusterView}: either a cluster member, or a non-member that was polled.
 * Unknown values are null.
 *
 * @param id the node id, or null if the node did not answer and no configuration lists its address
 * @param status the status that the node reported, or null if the node is unreachable
 * @param error the reason why the node is unreachable, or another problem with the node
 * @param progress the replication progress, or null if no leader answered
 * @param transfer the snapshot transfer to the node, or null if none is in progress
 * @param witness a member that is connected to the node although this machine is not, or null. A
 *     member that {@link #isBusy} is its own witness if it has no other.
 * @param inPlace whether the node is known to answer at {@code address}, whatever it advertises
 * @param advice the parts of {@code error}, or {@link Advice#NONE} if there is none
 */
public record NodeView(
        @Nullable String id,
        String address,
        @Nullable String diskId,
        Membership membership,
        @Nullable Status status,
        @Nullable String error,
        @Nullable Progress progress,
        @Nullable Transfer transfer,
        @Nullable ClockOffset clock,
        Contact contact,
        @Nullable String witness,
        boolean inPlace,
        Advice advice) {
    /** The advice for a node of which a poll has neither an answer nor a failure. */
    public static final Advice NOT_ASKED = Advice.of("was not asked");

    private static final int SHOWN_DISK = 8;

    /** Returns a view of a node of which at most its own status is known. */
    public static NodeView of(
            @Nullable String id,
            String address,
            @Nullable String diskId,
            Membership membership,
            @Nullable Status status) {
        Contact contact = status == null ? Contact.FAILED : Contact.DIRECT;
        return new NodeView(
                id,
                address,
                diskId,
                membership,
                status,
                null,
                null,
                null,
                null,
                contact,
                null,
                false,
                Advice.NONE);
    }

    /** A node's role in the configuration. */
    public enum Membership {
        VOTER,
        LEARNER,
        /** The node is not in the configuration, or no configuration is known. */
        NONE
    }

    /**
     * A member's replication progress as the leader reports it.
     *
     * @param matchIndex the last entry that the member is known to have. It is 0 until the leader
     *     has found where their logs match.
     * @param lagEntries the most entries that the member can lack
     * @param lastContactMs the time since the member last answered the leader, or null if it has
     *     not answered in this term
     * @param reachable whether the member has answered the leader recently
     * @param empty whether the member itself says that it has no entries
     */
    public record Progress(
            long matchIndex,
            long lagEntries,
            @Nullable Long lastContactMs,
            boolean reachable,
            boolean empty) {
        /** Returns the match index, or null if it is unknown. */
        public @Nullable Long match() {
            return matchIndex == 0 ? null : (Long) matchIndex;
        }

        /** Returns the number of missing entries, or null if it is unknown. */
        public @Nullable Long lag() {
            return lastContactMs == null || matchIndex == 0 && !empty ? null : (Long) lagEntries;
        }
    }

    /** The progress of a snapshot transfer, with the estimated remaining time in {@code etaMs}. */
    public record Transfer(
            String kind,
            long doneBytes,
            long totalBytes,
            @Nullable Long etaMs) {}

    /** Returns the stored address, unless the node does not answer there and advertises another. */
    public String actualAddress() {
        return inPlace || status == null ? address : status.getAddress();
    }

    /** Returns false if the poll has neither an answer nor a failure of this node. */
    public boolean wasAsked() {
        return !advice.equals(NOT_ASKED);
    }

    public boolean isReachable() {
        return status != null;
    }

    /** Returns whether the node has answered BUSY instead of giving its status. */
    public boolean isBusy() {
        return status == null && contact.obstacle() == Contact.Obstacle.BUSY;
    }

    /** Returns whether the node runs a release that is too old for this client. */
    public boolean isRefused() {
        return contact.obstacle() == Contact.Obstacle.OLD_RELEASE;
    }

    /** Returns whether the node runs, by its own word or a witness's, and is not cut off. */
    public boolean isUp() {
        return (status != null || witness != null)
                && !isDamaged()
                && !hasLostDirectory()
                && (progress == null || progress.reachable());
    }

    public boolean isVoter() {
        return membership == Membership.VOTER;
    }

    public boolean isLearner() {
        return membership == Membership.LEARNER;
    }

    /**
     * Returns whether the node is rebuilding a lost log. Such a node does not vote until it has
     * caught up.
     */
    public boolean isRebuilding() {
        return status != null && MemberState.REBUILDING.is(status.getState());
    }

    /** Returns whether the node answers, but takes no part because its log is damaged. */
    public boolean isDamaged() {
        return status != null && MemberState.DAMAGED.is(status.getState());
    }

    /** Returns whether the node answers, but takes no part because its data directory is gone. */
    public boolean hasLostDirectory() {
        return status != null && hasLostDirectory(status);
    }

    private static boolean hasLostDirectory(Status node) {
        return node.getAlarmsList().contains(AlarmCode.DIRECTORY_LOST.word());
    }

    /**
     * Returns whether the node has lost files that it cannot rewrite, so that a stop loses its
     * data.
     */
    public boolean isBeyondRepair() {
        return status != null && isBeyondRepair(status);
    }

    /** Returns whether the node has told the leader that it cannot use further entries. */
    boolean declinesEntries() {
        return status != null && status.getRepairStuck() && !status.getRepairNeedsCompaction();
    }

    static boolean isBeyondRepair(Status node) {
        return node.getRepairStuck() || hasLostDirectory(node);
    }

    /**
     * Returns whether the name is this node's id, address or disk id. The name may also have the
     * form {@code id/disk}, as printed in messages. In that form, the disk id may be shortened to
     * its first 8 or more characters.
     */
    public boolean isCalled(String name) {
        return name.equals(id)
                || HostPort.same(name, address)
                || name.equals(diskId)
                || id != null
                        && diskId != null
                        && name.length() >= id.length() + 1 + SHOWN_DISK
                        && (id + "/" + diskId).startsWith(name);
    }

    /** Returns the node's id, or its address if the id is unknown. */
    public String name() {
        return id == null ? address : id;
    }

    /** Starts with the identity, which usually decides. The JVM links its own method slowly. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof NodeView that
                        && Objects.equals(id, that.id)
                        && address.equals(that.address)
                        && Objects.equals(diskId, that.diskId)
                        && details().equals(that.details());
    }

    private List<@Nullable Object> details() {
        return Arrays.asList(
                membership,
                status,
                error,
                progress,
                transfer,
                clock,
                contact,
                witness,
                inPlace,
                advice);
    }

    /** Hashes only the identity, because a status is large. */
    @Override
    public int hashCode() {
        return Objects.hash(id, diskId);
    }
}
