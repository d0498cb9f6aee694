package io.raftctl.backup.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftd.etcd.wire.KeyValuePair;
import io.raftd.etcd.wire.RolePermission;
import io.raftd.etcd.wire.StoredLease;
import io.raftd.etcd.wire.StoredRole;
import io.raftd.etcd.wire.StoredUser;
import io.raftd.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds a database of etcd. Pages and nodes are small, so that few keys make a deep tree. */
public final class SampleDatabase {
    static final int PAGE = 512;

    /** This has the form of a bcrypt hash, and matches no password. */
    static final String HASH = "$2a$04$" + ".".repeat(53);

    private static final int FANOUT = 4;
    private static final int HEADER = 16;

    private final Map<String, Map<byte[], byte[]>> buckets = new TreeMap<>();
    private final Map<String, KeyValuePair> present = new TreeMap<>();
    private final ByteArrayOutputStream pages = new ByteArrayOutputStream();
    private long revision;

    /** A record of a leaf, or a child of a branch. */
    private record Element(byte[] key, byte[] value, long child) {}

    public SampleDatabase(long revision) {
        this.revision = revision;
        for (String name : List.of("auth", "authRoles", "authUsers", "key", "lease", "meta")) {
            buckets.put(name, new TreeMap<>(Arrays::compareUnsigned));
        }
    }

    public SampleDatabase put(String key, String value, long lease) {
        revision++;
        KeyValuePair.Builder pair = present
                .getOrDefault(
                        key,
                        KeyValuePair.newBuilder().setCreateRevision(revision).build())
                .toBuilder();
        pair.setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .setModRevision(revision)
                .setVersion(pair.getVersion() + 1)
                .setLease(lease);
        present.put(key, pair.build());
        return add("key", stored(revision, ""), pair.build());
    }

    SampleDatabase delete(String key) {
        present.remove(key);
        return add(
                "key",
                stored(++revision, "t"),
                KeyValuePair.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    SampleDatabase bump(long revisions) {
        revision += revisions;
        return add("key", stored(revision, ""), new byte[0]);
    }

    SampleDatabase compactedAt(long compacted) {
        return add("meta", "finishedCompactRev".getBytes(UTF_8), stored(compacted, ""));
    }

    public SampleDatabase lease(long id, long seconds) {
        return add(
                "lease",
                ByteBuffer.allocate(Long.BYTES).putLong(id).array(),
                StoredLease.newBuilder().setId(id).setTtlSeconds(seconds).build());
    }

    SampleDatabase user(String name, String role) {
        StoredUser.Builder user = StoredUser.newBuilder().setName(name).addRoles(role);
        return add("authUsers", name.getBytes(UTF_8), user.setPasswordHash(HASH).build());
    }

    /** Adds a role that may read some ranges, each given as its first key and its end. */
    SampleDatabase role(String name, String... bounds) {
        StoredRole.Builder role = StoredRole.newBuilder().setName(name);
        for (int i = 0; i < bounds.length; i += 2) {
            role.addPermissions(RolePermission.newBuilder()
                    .setKey(ByteString.copyFromUtf8(bounds[i]))
                    .setRangeEnd(ByteString.copyFromUtf8(bounds[i + 1])));
        }
        return add("authRoles", name.getBytes(UTF_8), role.build());
    }

    SampleDatabase authentication(boolean on) {
        return add("auth", "authEnabled".getBytes(UTF_8), new byte[] {(byte) (on ? 1 : 0)});
    }

    /** Returns the keys that are not deleted. */
    List<KeyValuePair> keys() {
        return List.copyOf(present.values());
    }

    private SampleDatabase add(String bucket, byte[] key, Message value) {
        return add(bucket, key, value.toByteArray());
    }

    private SampleDatabase add(String bucket, byte[] key, byte[] value) {
        buckets.computeIfAbsent(bucket, same -> new TreeMap<>(Arrays::compareUnsigned))
                .put(key, value);
        return this;
    }

    private static byte[] stored(long revision, String suffix) {
        return ByteBuffer.allocate(17 + suffix.length())
                .putLong(revision)
                .put((byte) '_')
                .putLong(0)
                .put(suffix.getBytes(UTF_8))
                .array();
    }

    /** Returns the file with a checksum at its end. */
    public byte[] backup() {
        byte[] file = file();
        Sha256 sha = new Sha256();
        sha.update(file, 0, file.length);
        return buffer(file.length + Sha256.BYTES).put(file).put(sha.soFar()).array();
    }

    /** Returns the file as a member has it. The older meta page names no valid root. */
    byte[] file() {
        pages.reset();
        List<Element> roots = new ArrayList<>();
        buckets.forEach((name, records) ->
                roots.add(new Element(name.getBytes(UTF_8), bucket(records), 0)));
        long root = tree(roots);
        return buffer(2 * PAGE + pages.size())
                .put(meta(0, 0))
                .put(meta(1, root))
                .put(pages.toByteArray())
                .array();
    }

    private byte[] bucket(Map<byte[], byte[]> records) {
        List<Element> elements = new ArrayList<>();
        records.forEach((key, value) -> elements.add(new Element(key, value, 0)));
        if (elements.size() > 1) {
            return buffer(HEADER).putLong(tree(elements)).array();
        }
        byte[] inline = node(0, elements);
        return buffer(HEADER + inline.length).put(HEADER, inline).array();
    }

    /** Writes one level of a tree and those above it, and returns the root's page. */
    private long tree(List<Element> elements) {
        List<Element> parents = new ArrayList<>();
        for (int i = 0; i < elements.size(); i += FANOUT) {
            long id = nextPage();
            byte[] node = node(id, elements.subList(i, Math.min(elements.size(), i + FANOUT)));
            pages.writeBytes(Arrays.copyOf(node, (node.length + PAGE - 1) / PAGE * PAGE));
            parents.add(new Element(elements.get(i).key, new byte[0], id));
        }
        return parents.size() == 1 ? parents.get(0).child : tree(parents);
    }

    private long nextPage() {
        return 2L + pages.size() / PAGE;
    }

    @SuppressWarnings("ByteBufferBackingArray") // buffer() allocates it
    private static byte[] node(long id, List<Element> elements) {
        boolean leaf = elements.isEmpty() || elements.get(0).child == 0;
        int data = HEADER * (1 + elements.size());
        int size = data
                + elements.stream().mapToInt(e -> e.key.length + e.value.length).sum();
        ByteBuffer node = buffer(size)
                .putLong(id)
                .putShort((short) (leaf ? 2 : 1))
                .putShort((short) elements.size())
                .putInt((size - 1) / PAGE);
        for (Element each : elements) {
            int distance = data - node.position();
            if (leaf) {
                node.putInt(0).putInt(distance).putInt(each.key.length).putInt(each.value.length);
            } else {
                node.putInt(distance).putInt(each.key.length).putLong(each.child);
            }
            node.put(data, each.key).put(data + each.key.length, each.value);
            data += each.key.length + each.value.length;
        }
        return node.array();
    }

    @SuppressWarnings("ByteBufferBackingArray") // buffer() allocates it
    private byte[] meta(long id, long root) {
        ByteBuffer page = buffer(PAGE).putLong(id).putLong(4);
        page.putInt(0xED0CDAED).putInt(2).putInt(PAGE).putInt(0);
        page.putLong(root).putLong(0).putLong(-1).putLong(nextPage()).putLong(id);
        long hash = 0xcbf29ce484222325L;
        for (int i = HEADER; i < page.position(); i++) {
            hash = (hash ^ Byte.toUnsignedInt(page.get(i))) * 0x100000001b3L;
        }
        return page.putLong(hash).array();
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
}
