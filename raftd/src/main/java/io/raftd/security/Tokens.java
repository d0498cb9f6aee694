package io.raftd.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Signs and verifies the tokens of logins. A token is {@code EXPIRY.USER.SIGNATURE}, and its
 * signature also covers the last change of the user's password. So nothing about it is stored, and
 * every node can verify it.
 */
public final class Tokens {
    /** The expiry of a token that lasts. */
    public static final long NEVER = 0;

    private static final String HMAC = "HmacSHA256";
    private static final int KEY_BYTES = 32;
    private static final Pattern FORM =
            Pattern.compile("(\\d{1,18})\\.((?:\\p{XDigit}{2}){1,255}+)\\.\\p{XDigit}{64}");

    private Tokens() {}

    public static byte[] newKey() {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return key;
    }

    /** Returns a token for an existing user. {@code expiresMs} counts from 1970. */
    public static String issue(String name, long expiresMs, Accounts accounts) {
        User user = requireNonNull(accounts.users().get(name));
        String claims = expiresMs + "." + HexFormat.of().formatHex(name.getBytes(UTF_8));
        byte[] signature = sign(accounts.signingKey(), claims + "." + user.passwordSetAt());
        return claims + "." + HexFormat.of().formatHex(signature);
    }

    /** Returns the user of a token, or null if it is not valid. The expiry is not checked. */
    static @Nullable String userOf(String token, Accounts accounts) {
        Matcher parts = FORM.matcher(token);
        if (!parts.matches() || accounts.signingKey().length == 0) {
            return null;
        }
        String name = new String(HexFormat.of().parseHex(parts.group(2)), UTF_8);
        boolean valid = accounts.users().containsKey(name)
                && MessageDigest.isEqual(
                        token.getBytes(UTF_8),
                        issue(name, Long.parseLong(parts.group(1)), accounts).getBytes(UTF_8));
        return valid ? name : null;
    }

    public static boolean hasExpired(String token, long nowMs) {
        if (token.startsWith(NEVER + ".")) {
            return false;
        }
        Matcher parts = FORM.matcher(token);
        return parts.matches() && Long.parseLong(parts.group(1)) <= nowMs;
    }

    static byte[] sign(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + HMAC, e);
        }
    }
}
