package io.raftd.capacity.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.protocol.wire.PoolUsage;
import io.raftd.security.Credentials;
import io.raftd.security.Rights;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateClaims;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PoolTest {
    private static final CertificateAuthority.Validity DAY = CertificateAuthority.Validity.days(1);
    private static final CertificateAuthority CA = CertificateAuthority.create(DAY);

    private final Pool pool = Pool.ofCount("watches", 1600);
    private final Pool connections = Pool.ofCount("connections", 64);
    private final List<String> closed = new ArrayList<>();

    private static Credentials caller(String name, AccessRole role) {
        return caller(name, role, "10.0.0.1");
    }

    private static Credentials plain(String host) {
        return new Credentials(host, false, null, null, false, false, null);
    }

    private static Credentials caller(String name, AccessRole role, String host) {
        X509Certificate certificate =
                CA.issue(name, CertificateClaims.ofClient(role, ""), DAY).certificate();
        return new Credentials(
                host,
                true,
                new Credentials.Certified(certificate, null, Rights.of(role)),
                null,
                false,
                false,
                null);
    }

    private static int takeAll(Pool.Account account) {
        int taken = 0;
        while (account.take(1)) {
            taken++;
        }
        return taken;
    }

    private void takeAllWithManyConnections(Credentials caller) {
        for (int i = 0; i < 2000; i++) {
            takeAll(pool.account(caller));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"WRITER", "ADMIN"})
    void writesLeaveSpaceForTheOtherRequestsOfTheirOwnConnectionAndOfOthers(AccessRole role) {
        Credentials loader = caller("loader", role);
        Pool.Account first = pool.account(loader);
        takeAll(first.forWrites());
        for (int i = 0; i < 2000; i++) {
            takeAll(pool.account(loader).forWrites());
            takeAll(pool.nodeAccount("the etcd API").forWrites());
        }
        assertThat(pool.account(Credentials.ANYONE).forWrites().take(1)).isFalse();
        assertThat(first.take(1)).isTrue();
        assertThat(takeAll(pool.account(Credentials.ANYONE))).isGreaterThan(1600 / 32);
    }

    @Test
    void streamsThatNeverEndLeaveSpaceForWrites() {
        takeAll(pool.account(Credentials.ANYONE));
        takeAll(pool.account(Credentials.ANYONE));
        assertThat(pool.used()).isGreaterThan(1600 * 7 / 8);
        assertThat(takeAll(pool.account(Credentials.ANYONE).forWrites())).isGreaterThan(1600 / 64);
    }

    @Test
    void oneConnectionLeavesAQuarterOfThePoolFree() {
        Pool.Account leaky = pool.account(Credentials.ANYONE);
        assertThat(takeAll(leaky)).isEqualTo(1125);
        assertThat(takeAll(pool.account(Credentials.ANYONE))).isEqualTo(281);
        leaky.release(1125);
        assertThat(pool.used()).isEqualTo(281);
    }

    @Test
    void oneCertificateLeavesAnEighthFreeAndIsNamedInTheRefusal() {
        Credentials leaky = caller("web", AccessRole.WRITER);
        takeAllWithManyConnections(leaky);
        assertThat(pool.account(leaky).refusal())
                .hasToString("too many watches: 1312 of 1600 are in use, 1312 by certificate 'web';"
                        + " next: raftctl doctor");
        assertThat(pool.account(caller("db", AccessRole.WRITER)).take(100)).isTrue();
        assertThat(pool.usage())
                .extracting(PoolUsage::getUsed, PoolUsage::getLargest, PoolUsage::getLargestUsed)
                .containsExactly(1412L, "certificate 'web'", 1312L);
    }

    @Test
    void adminsAndNodesFindSpaceInAFullPool() {
        takeAllWithManyConnections(Credentials.ANYONE);
        assertThat(pool.account(caller("web", AccessRole.WRITER)).take(1)).isFalse();
        takeAllWithManyConnections(caller("root", AccessRole.ADMIN));
        assertThat(pool.used()).isGreaterThan(1500);
        assertThat(pool.nodeAccount("other nodes").take(10)).isTrue();
    }

    /** Opens connections until one is refused, and returns their number. */
    private int connect(Credentials caller, int most) {
        int opened = 0;
        while (opened < most && open(connections.account(caller), caller.host() + "#" + opened)) {
            opened++;
        }
        return opened;
    }

    private boolean open(Pool.Account account, String name) {
        return account.takePlace(() -> {
            closed.add(name);
            account.leavePlace();
        });
    }

    @Test
    void hostWithTheMostConnectionsGivesWayToThoseWithFarFewer() {
        assertThat(connect(plain("small"), 4)).isEqualTo(4);
        assertThat(connect(plain("leaky"), 100)).isEqualTo(56);
        assertThat(closed).isEmpty();
        assertThat(connect(plain("operator"), 1)).isOne();
        assertThat(closed).containsExactly("leaky#55");
        assertThat(connections.usage().getLargest()).isEqualTo("clients on leaky");
        assertThat(connect(plain("second"), 100)).isEqualTo(6);
        assertThat(closed).allMatch(name -> name.startsWith("leaky"));
        assertThat(connections.used()).isEqualTo(60);
    }

    @Test
    void leakTakesNoConnectionsFromALargerHost() {
        connect(plain("proxy"), 45);
        assertThat(connect(plain("leaky"), 100)).isEqualTo(15);
        assertThat(closed).isEmpty();
    }

    @Test
    void smallClientOnTheLeakingHostKeepsItsConnection() {
        connect(plain("leaky"), 100);
        assertThat(connect(caller("root", AccessRole.ADMIN, "leaky"), 1)).isOne();
        assertThat(connect(plain("operator"), 1)).isOne();
        assertThat(closed).containsExactly("leaky#59");
    }

    @Test
    void largestHostLosesConnectionsToHostsWithTheSameCertificate() {
        assertThat(connect(caller("root", AccessRole.ADMIN, "leaky"), 100)).isEqualTo(56);
        assertThat(connect(caller("root", AccessRole.ADMIN, "operator"), 1)).isOne();
        assertThat(closed).containsExactly("leaky#55");
        assertThat(connections.usage().getLargest())
                .isEqualTo("certificate 'root', mostly on leaky");
    }

    @Test
    void certificateOnManyHostsDisplacesNoSmallerClient() {
        connect(caller("db", AccessRole.WRITER, "db"), 10);
        Credentials.Certified web = caller("web", AccessRole.WRITER).certificate();
        for (int i = 0; i < 100; i++) {
            connect(new Credentials("web" + i, true, web, null, false, false, null), 1);
        }
        assertThat(closed).isEmpty();
        assertThat(connections.usage().getLargest()).isEqualTo("certificate 'web'");
    }

    @Test
    void connectionsOfNodesNeverGiveWay() {
        for (int i = 0; i < 60; i++) {
            assertThat(open(connections.nodeAccount("other nodes"), "node")).isTrue();
        }
        assertThat(connect(plain("client"), 1)).isZero();
    }

    @Test
    void aSmallCallFitsWhenLargeOnesDoNot() {
        Pool memory = Pool.ofBytes("requests", () -> 16 << 20);
        assertThat(memory.account(Credentials.ANYONE).take(15 << 20)).isTrue();
        assertThat(memory.account(Credentials.ANYONE).take(20_000)).isFalse();
        assertThat(memory.account(Credentials.ANYONE).take(2000)).isTrue();
    }

    @Test
    void loweredLimitStaysAboveWhatIsInUse() {
        long[] planned = {32 << 20};
        Pool memory = Pool.ofBytes("requests", () -> planned[0]);
        Pool.Account streams = memory.account(Credentials.ANYONE);
        Pool.Account other = memory.account(Credentials.ANYONE);
        assertThat(streams.take(16 << 20)).isTrue();
        planned[0] = 2 << 20;
        assertThat(other.take(4 << 20)).isFalse();
        assertThat(other.take(1 << 20)).isTrue();
        other.release(1 << 20);
        streams.release(16 << 20);
        assertThat(memory.limit()).isEqualTo(2 << 20);
    }
}
