package io.raftd.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.google.protobuf.ByteString;
import io.raftd.accounts.Accounts;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hashes and checks passwords with bcrypt, as etcd does. Use this class only on the event loop.
 *
 * <p>Some clients log in for every stream, so a success is remembered for its host and user. One
 * new guess forgets it, and so the memory is no faster way to guess. A password that is known to be
 * wrong is no new guess: clients that still have an old one must not keep the others out.
 *
 * <p>After a failover, many hosts present the same password, so bcrypt's results are shared among
 * hosts. A login looks at them only when its turn in the queue has come. A new guess thus always
 * costs a hash, however many hosts the guesser has.
 */
public final class Passwords {
    /** bcrypt ignores the rest. */
    public static final int MAX_BYTES = 72;

    private static final int COST = 10;
    private static final int MAX_REMEMBERED = 4096;

    /** What a check found. */
    public enum Verdict {
        RIGHT,
        WRONG,
        BUSY
    }

    private final LoginQueue queue;

    /** A keyed digest of the user, its hash and the right password, least recently used first. */
    private final Map<LoginQueue.Lane, byte[]> remembered = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<Guess> wrong = new LinkedHashSet<>();

    /** Whether bcrypt has accepted the password with this digest, least recently used first. */
    private final Map<ByteString, Boolean> results = new LinkedHashMap<>(16, 0.75f, true);

    private byte @Nullable [] key;

    private record Guess(LoginQueue.Lane lane, ByteString digest) {}

    public Passwords(LoginQueue queue) {
        this.queue = queue;
    }

    /** Passes on the hash of a new password, or null if too many are waiting. */
    public void hash(String host, String password, Consumer<@Nullable String> then) {
        byte[] bytes = password.getBytes(UTF_8);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("the password is too long: " + bytes.length
                    + " bytes; the limit is " + MAX_BYTES);
        }
        queue.add(
                new LoginQueue.Lane(host, ""),
                () -> () -> {
                    String hash = new String(BCrypt.withDefaults().hash(COST, bytes), UTF_8);
                    return () -> then.accept(hash);
                },
                () -> then.accept(null));
    }

    /**
     * Checks a user's password. An unknown name takes as long as a wrong password.
     *
     * @param accounts in which authentication is on
     * @param wanted whether the client is still there
     */
    public void check(
            LoginQueue.Lane lane,
            String password,
            Accounts accounts,
            BooleanSupplier wanted,
            Consumer<Verdict> then) {
        byte[] typed = password.getBytes(UTF_8);
        byte[] bytes = Arrays.copyOf(typed, Math.min(typed.length, MAX_BYTES));
        String own = hashOf(lane.user(), accounts);
        Guess guess = new Guess(lane, ByteString.copyFrom(digest(lane.user(), own, bytes)));
        Verdict known = recall(guess);
        if (known != null) {
            then.accept(known);
            return;
        }
        String hash = own.isEmpty() ? hashOf(Accounts.ROOT, accounts) : own;
        boolean possible = !own.isEmpty() && bytes.length > 0;
        queue.add(
                lane,
                () -> {
                    Verdict meanwhile = wanted.getAsBoolean() ? recallInTurn(guess) : Verdict.BUSY;
                    if (meanwhile != null) {
                        then.accept(meanwhile);
                        return null;
                    }
                    return () -> {
                        boolean right = matches(bytes, hash) && possible;
                        return () -> then.accept(checked(guess, right));
                    };
                },
                () -> then.accept(Verdict.BUSY));
    }

    /** Checks a password for an admin. That is no login, so a failure locks nobody out. */
    public void compare(String host, String password, String hash, Consumer<Verdict> then) {
        byte[] bytes = password.getBytes(UTF_8);
        queue.add(
                new LoginQueue.Lane(host, ""),
                () -> () -> {
                    boolean right = bytes.length <= MAX_BYTES && matches(bytes, hash);
                    return () -> then.accept(right ? Verdict.RIGHT : Verdict.WRONG);
                },
                () -> then.accept(Verdict.BUSY));
    }

    public static String hashOf(String name, Accounts accounts) {
        return accounts.users().containsKey(name)
                ? requireNonNull(accounts.users().get(name)).hash()
                : "";
    }

    private static boolean matches(byte[] password, String hash) {
        if (hash.isEmpty()) {
            BCrypt.withDefaults().hash(COST, password);
            return false;
        }
        return BCrypt.verifyer().verify(password, hash.getBytes(UTF_8)).verified;
    }

    private byte[] digest(String user, String hash, byte[] password) {
        key = key == null ? Tokens.newKey() : key;
        return Tokens.sign(key, hash + " " + HexFormat.of().formatHex(password) + " " + user);
    }

    private @Nullable Verdict recall(Guess guess) {
        if (wrong.contains(guess)) {
            return Verdict.WRONG;
        }
        if (MessageDigest.isEqual(remembered.get(guess.lane), guess.digest.toByteArray())) {
            return Verdict.RIGHT;
        }
        remembered.remove(guess.lane);
        return null;
    }

    private @Nullable Verdict recallInTurn(Guess guess) {
        Verdict known = recall(guess);
        Boolean right = results.get(guess.digest);
        return known != null || right == null ? known : checked(guess, right);
    }

    private Verdict checked(Guess guess, boolean right) {
        queue.report(guess.lane, right);
        results.put(guess.digest, right);
        if (right) {
            remembered.put(guess.lane, guess.digest.toByteArray());
        } else {
            wrong.add(guess);
        }
        for (Set<?> memory : List.of(remembered.keySet(), wrong, results.keySet())) {
            if (memory.size() > MAX_REMEMBERED) {
                memory.remove(memory.iterator().next());
            }
        }
        return right ? Verdict.RIGHT : Verdict.WRONG;
    }
}
