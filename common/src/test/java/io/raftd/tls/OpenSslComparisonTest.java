package io.raftd.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives random chains to raftd and to {@code openssl verify}, and expects the same verdicts, apart
 * from the listed differences.
 */
@Tag("slow")
class OpenSslComparisonTest {
    private static final long SEED = TestRun.seed(0);
    private static final int COUNT = TestRun.scaled(400);

    /** Where raftd's verdict may differ from OpenSSL's, and why. */
    @SuppressWarnings("ImmutableEnumChecker") // The predicates have no state.
    private enum Difference {
        /** RFC 5280 lets anyExtendedKeyUsage stand for every purpose, and etcd accepts it. */
        ANY_USAGE(true, chain -> chain.has(".*: any usage")),
        /**
         * OpenSSL follows one path, and gives up at a self-signed root that it does not trust.
         * raftd goes on to the cross-certificate, as etcd does.
         */
        SECOND_PATH(true, chain -> chain.has("cross-signed") && chain.has("the root is presented")),
        /** Such a key may only decrypt, but in every handshake that raftd offers, the key signs. */
        KEY_CANNOT_SIGN(false, chain -> chain.has("leaf: only keyEncipherment")),
        /**
         * Below an intermediate that constrains DNS names, the JDK takes the common name of a
         * certificate without DNS names for one. OpenSSL does so only if the name has a dot.
         */
        COMMON_NAME_AS_HOST(
                false,
                chain -> chain.has("(intermediate.|root): permits DNS.*")
                        && (chain.has("leaf: (no names|SPIFFE id)") || chain.presented.size() > 2)
                        && chain.has("intermediate.: permits DNS.*|cross-signed"));

        private final boolean raftdAccepts;
        private final Predicate<RandomChain> applies;

        Difference(boolean raftdAccepts, Predicate<RandomChain> applies) {
            this.raftdAccepts = raftdAccepts;
            this.applies = applies;
        }
    }

    private record Verdict(boolean accepts, String reason) {}

    @TempDir
    private Path directory;

    @Test
    void acceptsAndRefusesTheSameChains() throws Exception {
        List<String> unexplained = new ArrayList<>();
        int same = 0;
        int accepted = 0;
        for (long seed = SEED; seed < SEED + COUNT; seed++) {
            RandomChain chain = new RandomChain(seed);
            Verdict theirs = openssl(chain);
            Verdict ours = raftd(chain);
            accepted += ours.accepts ? 1 : 0;
            if (ours.accepts == theirs.accepts) {
                same++;
            } else if (Stream.of(Difference.values())
                    .noneMatch(
                            one -> one.raftdAccepts == ours.accepts && one.applies.test(chain))) {
                unexplained.add("seed %d, %s, %s%n  raftd: %s%n  openssl: %s%n"
                        .formatted(seed, chain.side, chain.traits, ours.reason, theirs.reason));
            }
        }
        assertThat(unexplained).isEmpty();
        assertThat(same).as("same verdicts").isGreaterThan(COUNT * 8 / 10);
        assertThat(accepted).as("accepted chains").isBetween(COUNT / 4, COUNT * 3 / 4);
    }

    private static Verdict raftd(RandomChain chain) {
        try {
            new TrustedAuthorities(chain.trusted, "ca.crt")
                    .verify(chain.presented, chain.side, Instant.now());
            return new Verdict(true, "OK");
        } catch (TlsException e) {
            return new Verdict(false, String.valueOf(e.getMessage()));
        }
    }

    /**
     * With -partial_chain, OpenSSL trusts every certificate in the CA file, as raftd and etcd do.
     */
    private Verdict openssl(RandomChain chain) throws IOException {
        Files.writeString(directory.resolve("ca.crt"), Pem.encode(chain.trusted));
        Files.writeString(directory.resolve("tls.crt"), Pem.encode(chain.presented));
        String command = "openssl verify -no-CApath -no-CAstore -partial_chain -CAfile ca.crt"
                + " -untrusted tls.crt -purpose ssl" + chain.side + " tls.crt";
        Ended openssl;
        try {
            openssl = Subprocess.of(command.split(" "))
                    .in(directory)
                    .mergeErrors()
                    .run();
        } catch (UncheckedIOException e) {
            return abort("openssl is not installed: " + e.getMessage());
        }
        return new Verdict(openssl.exit() == 0, openssl.out().strip().replace('\n', ' '));
    }
}
