package io.raftd.server.access;

import io.raftd.accounts.Accounts;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.FrameException;
import io.raftd.security.AuditTrail;
import io.raftd.security.Caller;
import io.raftd.security.Credentials;
import io.raftd.security.Denial;
import io.raftd.security.LoginQueue;
import io.raftd.security.Logins;
import io.raftd.security.Passwords;
import io.raftd.security.Passwords.Verdict;
import io.raftd.security.Tokens;
import io.raftd.text.Advice;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs users in with their passwords. A login writes nothing. */
public record PasswordLogins(Authorizer authorizer, Passwords passwords, Duration tokenTtl)
        implements Logins {
    private static final Logger log = LoggerFactory.getLogger(PasswordLogins.class);

    /** How a login has ended. */
    public enum Outcome {
        DONE,
        NOT_ENABLED,
        WRONG,
        BUSY,
        /** The node has yet to get the newest users, or a key for tokens. */
        TOO_EARLY
    }

    /**
     * Checks a login against the newest passwords, and passes on the outcome and a token that any
     * node accepts.
     */
    public void issueToken(
            Credentials presented,
            String user,
            String password,
            BooleanSupplier wanted,
            BiConsumer<Outcome, String> then) {
        long expiresMs =
                tokenTtl.isZero() ? Tokens.NEVER : System.currentTimeMillis() + tokenTtl.toMillis();
        authorizer.catchUp(
                () -> new Attempt(presented, user, password, expiresMs, wanted, then).run());
    }

    /**
     * Admits or refuses a connection by its password. A correct password waits for no leader. If it
     * was changed, the connection ends soon.
     */
    @Override
    public void logIn(
            Credentials presented,
            String user,
            String password,
            BooleanSupplier wanted,
            Consumer<Credentials> admitted,
            Consumer<FrameException> refused) {
        BiConsumer<Outcome, String> answer = (outcome, token) -> {
            switch (outcome) {
                case DONE, NOT_ENABLED -> admitted.accept(presented.withToken(token));
                case WRONG ->
                    refused.accept(new FrameException(ErrorCode.DENIED, wrongLogin(password)));
                case TOO_EARLY ->
                    refused.accept(new FrameException(ErrorCode.BUSY, Denial.OLD_RIGHTS.message()));
                case BUSY ->
                    refused.accept(new FrameException(ErrorCode.BUSY, "too many pending logins"));
            }
        };
        Attempt attempt = new Attempt(presented, user, password, Tokens.NEVER, wanted, answer);
        attempt.mayBeStale = true;
        attempt.run();
    }

    /**
     * Returns the message for a refused login. It depends only on what the caller has sent, and so
     * reveals nothing about the user.
     */
    private static Advice wrongLogin(String password) {
        String space = password.matches("(?s).*[\\h\\v]")
                ? ", and note that the password ends in a space or a line break"
                : password.matches("(?s)\\h.*")
                        ? ", and note that the password starts with a space"
                        : "";
        return Advice.of("the user name or the password is wrong", "check both" + space);
    }

    @Override
    public Caller identify(Credentials credentials) {
        return authorizer.identify(credentials);
    }

    @Override
    public void expectRights(long revision) {
        authorizer.expect(revision);
    }

    private final class Attempt {
        private final Credentials presented;
        private final LoginQueue.Lane lane;
        private final String password;
        private final long expiresMs;
        private final BooleanSupplier wanted;
        private final BiConsumer<Outcome, String> then;
        private boolean mayBeStale;

        Attempt(
                Credentials presented,
                String user,
                String password,
                long expiresMs,
                BooleanSupplier wanted,
                BiConsumer<Outcome, String> then) {
            this.presented = presented;
            this.password = password;
            this.expiresMs = expiresMs;
            this.wanted = wanted;
            this.then = then;
            // No user has an empty name, or such a long one.
            lane = new LoginQueue.Lane(
                    presented.host(),
                    user.isEmpty() || user.length() > Accounts.MAX_NAME_BYTES
                            ? "?".repeat(Accounts.MAX_NAME_BYTES + 1)
                            : user);
        }

        void run() {
            Accounts accounts = authorizer.accounts();
            if (authorizer.isBehind() && !mayBeStale
                    || accounts.isEnabled() && accounts.signingKey().length == 0) {
                then.accept(Outcome.TOO_EARLY, "");
            } else if (!accounts.isEnabled()) {
                then.accept(Outcome.NOT_ENABLED, "");
            } else {
                passwords.check(
                        lane, password, accounts, wanted, verdict -> checked(verdict, accounts));
            }
        }

        private void checked(Verdict verdict, Accounts accounts) {
            if (verdict == Verdict.RIGHT) {
                then.accept(Outcome.DONE, Tokens.issue(lane.user(), expiresMs, accounts));
            } else if (verdict == Verdict.BUSY) {
                then.accept(Outcome.BUSY, "");
            } else if (mayBeStale) {
                mayBeStale = false;
                authorizer.catchUp(() -> again(accounts));
            } else {
                refuse(accounts);
            }
        }

        private void again(Accounts tried) {
            if (authorizer.accounts() == tried && !authorizer.isBehind()) {
                refuse(tried);
            } else {
                run();
            }
        }

        /**
         * Refuses the login, and records that in the audit trail. An unknown name is not recorded,
         * because it may be a password in the wrong place.
         */
        private void refuse(Accounts accounts) {
            String who = accounts.users().containsKey(lane.user()) ? lane.user() : null;
            String reason = who == null ? "unknown user" : "wrong password";
            AuditTrail audit = presented.audit();
            if (audit != null
                    && audit.record(
                            who, lane.host(), AuditTrail.LOG_IN, ErrorCode.DENIED, reason)) {
                log.warn("refused a login from {}: {}", lane.host(), reason);
            }
            then.accept(Outcome.WRONG, "");
        }
    }
}
