package io.raftd.security;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.raftd.accounts.Accounts;
import io.raftd.accounts.User;
import io.raftd.security.Passwords.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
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
    private Passwords passwords = withWorkers(1);
    private Accounts accounts = accounts("pw");

    private Passwords withWorkers(int count) {
        return new Passwords(new LoginQueue(Collections.nCopies(count, work::add), (action, ms) -> {
            if (ms == 0) {
                action.run();
            } else {
                pauses.add(action);
            }
        }));
    }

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
        verdicts.clear();
        ask("host", "ann", "guess");
        ask("host", "ann", "pw");
        assertThat(finish()).isOne();
        assertThat(verdicts).containsExactly("ann WRONG", "ann RIGHT");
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
    void manyHostsCostOneHashForEachPassword() {
        passwords = withWorkers(4);
        for (int i = 0; i < 300; i++) {
            ask("a" + i, "ann", "pw");
            ask("b" + i, "ann", "old");
            ask("a" + i, "root", LONG);
        }
        assertThat(finish()).isEqualTo(3);
        for (String verdict : List.of("ann RIGHT", "ann WRONG", "root RIGHT")) {
            assertThat(verdicts).filteredOn(verdict::equals).hasSize(300);
        }
    }

    @Test
    void successAtAnotherHostEndsNoPause() {
        ask("other", "ann", "pw");
        IntStream.range(0, LoginQueue.FREE_FAILURES).forEach(i -> ask("host", "ann", "guess" + i));
        finish();
        verdicts.clear();
        ask("host", "ann", "pw");
        assertThat(verdicts).isEmpty();
        pauses.remove(0).run();
        assertThat(verdicts).containsExactly("ann RIGHT");
    }

    @Test
    void unknownNamesShareNoResult() {
        assertLogin("who", "guess", Verdict.WRONG, 1);
        assertLogin("else", "guess", Verdict.WRONG, 1);
    }

    @Test
    void onlyDifferentUsersAreCheckedInParallel() {
        passwords = withWorkers(4);
        IntStream.range(0, 10).forEach(i -> ask("host" + i, "ann", "guess" + i));
        assertThat(work).hasSize(1);
        IntStream.range(0, 10).forEach(i -> ask("host", "user" + i, "pw"));
        assertThat(work).hasSize(4);
        assertThat(finish()).isEqualTo(20);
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
