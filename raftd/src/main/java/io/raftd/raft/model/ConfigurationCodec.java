package io.raftd.raft.model;

import io.raftd.raft.model.Configuration.Group;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a {@link Configuration} as the payload of an {@link EntryType#CONFIGURATION}
 * log entry.
 *
 * <pre>
 *   configuration = version(1 byte) body                               versions 1 to 3
 *                 | version(1 byte) level(1 byte) leased(1 byte, 0 or 1) body    4 and 5
 *   body          = joint(1 byte, 0 or 1) half [half] replicas [lease] current half, then old
 *   half          = members members [autopilot]                        voters, then learners
 *   autopilot     = replicas count(1 byte) repairs*                    the staging learners first
 *   repairs       = text(node id) count(1 byte) cluster time in ms(8 bytes)
 *   members       = count(1 byte) member*
 *   member        = replica text(address)
 *   replicas      = count(1 byte) replica*                             the removed or the staging
 *   replica       = text(node id) disk id(16 bytes)
 *   lease         = duration in ms(8 bytes) drift in ppm(8 bytes)
 *   text          = length(1 byte) ASCII
 * </pre>
 *
 * <p>To keep the log readable for older nodes, the encoder uses a newer version only when the
 * configuration needs it:
 *
 * <ul>
 *   <li>Version 1 ends before the removed replicas. It is read but never written.
 *   <li>Version 2 ends before the lease. It is written if there is no read lease.
 *   <li>Version 3 includes the lease.
 *   <li>Version 4 adds {@link Configuration#featureLevel} and is written if that level exceeds 1. A
 *       node of feature level 1 cannot read this version.
 *   <li>Version 5 adds what the autopilot remembers, if there is any. It needs feature level 4.
 * </ul>
 */
public final class ConfigurationCodec {
    private static final int WITHOUT_LEASE = 2;
    private static final int WITH_LEASE = 3;
    private static final int WITH_LEVEL = 4;
    private static final int WITH_AUTOPILOT = 5;

    private ConfigurationCodec() {}

    public static byte[] encode(Configuration c) {
        Binary.Writer w = new Binary.Writer();
        ReadLease lease = c.lease();
        boolean autopilot = remembers(c.current()) || c.old() != null && remembers(c.old());
        if (autopilot && c.featureLevel() < Configuration.AUTOPILOT_LEVEL) {
            throw new IllegalArgumentException("feature level " + c.featureLevel()
                    + " does not support the configuration " + c);
        }
        if (c.featureLevel() > Configuration.FIRST_LEVEL) {
            w.unsignedByte(autopilot ? WITH_AUTOPILOT : WITH_LEVEL, "version")
                    .unsignedByte(c.featureLevel(), "feature level")
                    .flag(lease != null);
        } else {
            w.unsignedByte(lease == null ? WITHOUT_LEASE : WITH_LEASE, "version");
        }
        w.flag(c.isJoint());
        put(w, c.current(), autopilot);
        if (c.old() != null) {
            put(w, c.old(), autopilot);
        }
        w.replicas(c.removed(), "removed replicas");
        if (lease != null) {
            w.number(lease.durationMs()).number(lease.maxDriftPpm());
        }
        return w.bytes();
    }

    private static boolean remembers(Group group) {
        return !group.staging().isEmpty() || !group.repairs().isEmpty();
    }

    private static void put(Binary.Writer w, Group group, boolean autopilot) {
        put(w, group.voters());
        put(w, group.learners());
        if (autopilot) {
            w.replicas(group.staging(), "staging learners")
                    .unsignedByte(group.repairs().size(), "repaired nodes");
            for (Repairs r : group.repairs()) {
                w.text(r.node()).unsignedByte(r.count(), "repairs").number(r.lastMs());
            }
        }
    }

    private static void put(Binary.Writer w, List<Member> members) {
        w.unsignedByte(members.size(), "members");
        for (Member m : members) {
            w.replica(m.replica()).text(m.address());
        }
    }

    /**
     * Decodes a configuration.
     *
     * @throws IllegalArgumentException unless {@code b} holds exactly one valid configuration
     */
    public static Configuration decode(byte[] b) {
        Binary.Reader r = new Binary.Reader(b, "configuration");
        int version = r.unsignedByte();
        if (version < 1 || version > WITH_AUTOPILOT) {
            throw new IllegalArgumentException(
                    "configuration version " + version + " is not supported by this release");
        }
        int level = version >= WITH_LEVEL ? level(r) : Configuration.FIRST_LEVEL;
        boolean leased = version >= WITH_LEVEL ? r.flag() : version == WITH_LEASE;
        boolean joint = r.flag();
        Group current = group(r, version);
        @Nullable Group old = joint ? group(r, version) : null;
        List<ReplicaId> removed = version == 1 ? List.of() : r.replicas();
        @Nullable ReadLease lease = leased ? lease(r) : null;
        r.end();
        return new Configuration(current, old, removed, lease, level);
    }

    /**
     * Reads the feature level, which versions 4 and 5 contain. Level 1 is invalid here, because a
     * configuration at level 1 is written as version 2 or 3.
     */
    private static int level(Binary.Reader r) {
        int level = r.unsignedByte();
        if (level <= Configuration.FIRST_LEVEL || level > Configuration.NEWEST_LEVEL) {
            throw new IllegalArgumentException("the configuration has feature level " + level
                    + ", which this release does not support");
        }
        return level;
    }

    private static ReadLease lease(Binary.Reader r) {
        long durationMs = r.number();
        return new ReadLease(durationMs, r.number());
    }

    private static Group group(Binary.Reader r, int version) {
        List<Member> voters = members(r);
        List<Member> learners = members(r);
        if (version < WITH_AUTOPILOT) {
            return new Group(voters, learners);
        }
        List<ReplicaId> staging = r.replicas();
        List<Repairs> repairs = new ArrayList<>();
        for (int left = r.unsignedByte(); left > 0; left--) {
            repairs.add(new Repairs(r.text(), r.unsignedByte(), r.number()));
        }
        return new Group(voters, learners, staging, repairs);
    }

    private static List<Member> members(Binary.Reader r) {
        int count = r.unsignedByte();
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new Member(r.replica(), r.text()));
        }
        return members;
    }
}
