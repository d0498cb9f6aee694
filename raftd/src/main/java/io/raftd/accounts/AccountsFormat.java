package io.raftd.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRange;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Encodes {@link Accounts} for snapshots and the log. Equal accounts have equal bytes. Numbers are
 * big-endian, and sizes in parentheses are in bytes.
 *
 * <pre>
 *   accounts   = revision(8) restricted at(8) enabled(1) bytes       the signing key
 *                count(4) user* count(4) role*                       each in order of names
 *   user       = bytes bytes password set at(8) count(4) bytes*      name, hash, roles
 *   role       = bytes count(4) permission*
 *   permission = type(1) bytes bytes                                 key, end
 *   bytes      = length(4) byte*
 * </pre>
 */
public final class AccountsFormat {
    private AccountsFormat() {}

    @SuppressWarnings("EnumOrdinal") // the enum documents that its order is fixed
    static byte[] encode(Accounts accounts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeLong(accounts.revision());
            out.writeLong(accounts.restrictedAt());
            out.writeBoolean(accounts.isEnabled());
            write(accounts.signingKey(), out);
            out.writeInt(accounts.users().size());
            for (Map.Entry<String, User> named : accounts.users().entrySet()) {
                User user = named.getValue();
                write(named.getKey().getBytes(UTF_8), out);
                write(user.hash().getBytes(UTF_8), out);
                out.writeLong(user.passwordSetAt());
                out.writeInt(user.roles().size());
                for (String role : user.roles()) {
                    write(role.getBytes(UTF_8), out);
                }
            }
            out.writeInt(accounts.roles().size());
            for (Map.Entry<String, List<Permission>> role : accounts.roles().entrySet()) {
                write(role.getKey().getBytes(UTF_8), out);
                out.writeInt(role.getValue().size());
                for (Permission permission : role.getValue()) {
                    out.writeByte(permission.type().ordinal());
                    write(permission.keys().key(), out);
                    write(permission.keys().end(), out);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Throws IllegalArgumentException unless these are exactly the bytes of some accounts. */
    public static Accounts decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            Accounts accounts = new Accounts(
                    in.getLong(), in.getLong(), in.get() != 0, bytes(in), users(in), roles(in));
            if (!Arrays.equals(accounts.encoded(), bytes)) {
                throw new IllegalArgumentException("the user and role data is malformed");
            }
            return accounts;
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the user and role data is truncated or damaged", e);
        }
    }

    private static Map<String, User> users(ByteBuffer in) {
        Map<String, User> users = new TreeMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            String name = text(in);
            String hash = text(in);
            long passwordSetAt = in.getLong();
            List<String> roles = new ArrayList<>();
            for (int held = in.getInt(); held > 0; held--) {
                roles.add(text(in));
            }
            users.put(name, new User(roles, hash, passwordSetAt));
        }
        return users;
    }

    @SuppressWarnings("EnumOrdinal") // the enum documents that its order is fixed
    private static Map<String, List<Permission>> roles(ByteBuffer in) {
        Map<String, List<Permission>> roles = new TreeMap<>();
        for (int left = in.getInt(); left > 0; left--) {
            String name = text(in);
            List<Permission> permissions = new ArrayList<>();
            for (int granted = in.getInt(); granted > 0; granted--) {
                permissions.add(new Permission(
                        Permission.Type.values()[in.get()], new KeyRange(bytes(in), bytes(in))));
            }
            roles.put(name, List.copyOf(permissions));
        }
        return roles;
    }

    private static String text(ByteBuffer in) {
        return new String(bytes(in), UTF_8);
    }

    private static byte[] bytes(ByteBuffer in) {
        int length = in.getInt();
        byte[] bytes = new byte[Objects.checkIndex(length, in.remaining() + 1)];
        in.get(bytes);
        return bytes;
    }
}
