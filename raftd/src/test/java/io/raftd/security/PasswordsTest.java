package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import io.raftd.security.Passwords.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Logs in with a worker and a clock that the test drives. */
class PasswordsTest {
    private static final String LONG = "x".repeat(Passwords.MAX_BYTES);

    private final ArrayDeque<Runnable> work = new ArrayDeque<>();
    private final List<Runnable> pauses = new ArrayList<>();
    private final List<String> verdicts = new ArrayList<>();
    private final Passwords passwords = new Passwords(new LoginQueue(work::add, (action, ms) -> {
        if (ms == 0) {
            action.run();
        } else {
            pauses.add(action);
        }
    }));
    private Accounts accounts = accounts("pw");

    private static Accounts accounts(String ofAnn) {
        return new Accounts(
                1,
                1,
                true,
                Tokens.newKey(),
                Map.of("root", user(LONG), "ann", user(ofAnn), "empty", user("")),
                Map.of());
    }

    private static User user(String password) {
        return new User(
                List.of(), BCrypt.withDefaults().hashToString(4, password.toCharArray()), 1);
    }

    private void ask(String host, String user, String password) {
        passwords.check(
                new LoginQueue.Lane(host, user),
                password,
                accounts,
                () -> true,
                verdict -> verdicts.add(user + " " + verdict));
    }

    /** Returns how many hashes that took. */
    private int finish() {
        int hashes = 0;
        for (; !work.isEmpty(); hashes++) {
            work.remove().run();
        }
        return hashes;
    }

    private void assertLogin(String user, String password, Verdict expected, int hashes) {
        verdicts.clear();
        ask("host", user, password);
        assertThat(finish()).isEqualTo(hashes);
        assertThat(verdicts).containsExactly(user + " " + expected);
    }

    @Test
    void unknownNameCostsAHashAndCannotBorrowRootsPassword() {
        assertLogin("who", LONG, Verdict.WRONG, 1);
        assertLogin("root", LONG + "ignored", Verdict.RIGHT, 1);
    }

    @Test
    void emptyPasswordNeverLogsIn() {
        assertLogin("empty", "", Verdict.WRONG, 1);
    }

    @Test
    void successIsRememberedUntilAGuessOrAChange() {
        IntStream.range(0, 50).forEach(i -> ask("host", "ann", "pw"));
        assertThat(finish()).isOne();
        assertLogin("ann", "pw", Verdict.RIGHT, 0);
        assertLogin("ann", "guess", Verdict.WRONG, 1);
        assertLogin("ann", "pw", Verdict.RIGHT, 1);
        accounts = accounts("other");
        assertLogin("ann", "pw", Verdict.WRONG, 1);
    }

    @Test
    void clientsWithAnOldPasswordKeepNobodyOut() {
        assertLogin("ann", "old", Verdict.WRONG, 1);
        assertLogin("ann", "pw", Verdict.RIGHT, 1);
        IntStream.range(0, 20).forEach(i -> assertLogin("ann", "old", Verdict.WRONG, 0));
        assertLogin("ann", "pw", Verdict.RIGHT, 0);
        accounts = accounts("old");
        assertLogin("ann", "old", Verdict.RIGHT, 1);
    }

    @Test
    void repeatedFailuresSlowDownOnlyThatUserAtThatHost() {
        IntStream.range(0, 20).forEach(i -> ask("host", "ann", "guess" + i));
        assertThat(finish()).isEqualTo(LoginQueue.FREE_FAILURES);
        assertLogin("ann", "pw", Verdict.BUSY, 0);
        assertLogin("root", LONG, Verdict.RIGHT, 1);
        ask("other", "ann", "pw");
        assertThat(finish()).isOne();
        pauses.remove(0).run();
        assertThat(finish()).isOne();
    }

    @Test
    void hostsTakeTurnsAndNoneFillsTheQueue() {
        IntStream.range(0, LoginQueue.MAX_PER_HOST + 2).forEach(i -> ask("storm", "n" + i, "x"));
        assertThat(verdicts).singleElement().asString().endsWith("BUSY");
        ask("host", "ann", "pw");
        IntStream.range(0, 3).forEach(i -> work.remove().run());
        assertThat(verdicts).last().isEqualTo("ann RIGHT");
    }
}
