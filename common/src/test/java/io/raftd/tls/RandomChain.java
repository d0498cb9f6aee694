package io.raftd.tls;

import static io.raftd.tls.CertificateDraft.ANY_USAGE;
import static io.raftd.tls.CertificateDraft.CLIENT_AUTH;
import static io.raftd.tls.CertificateDraft.DIGITAL_SIGNATURE;
import static io.raftd.tls.CertificateDraft.KEY_CERT_SIGN;
import static io.raftd.tls.CertificateDraft.KEY_ENCIPHERMENT;
import static io.raftd.tls.CertificateDraft.SERVER_AUTH;
import static io.raftd.tls.CertificateDraft.dns;
import static io.raftd.tls.CertificateDraft.ip;
import static io.raftd.tls.CertificateDraft.uri;

import io.raftd.tls.TrustedAuthorities.Side;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A presented chain and the trusted CAs, in a shape that a seed determines: a root, up to two
 * intermediates and a leaf, each of which may have a quirk, in any order and with extras.
 */
final class RandomChain {
    private static final List<KeyPair> KEYS =
            Stream.generate(CertificateAuthority::newKeys).limit(6).toList();

    private static final Map<String, Consumer<CertificateDraft>> CA_QUIRKS =
            new TreeMap<>(Map.ofEntries(
                    quirk("expired", ca -> ca.days(-9, -1)),
                    quirk("not yet valid", ca -> ca.days(1, 9)),
                    quirk("no CA", CertificateDraft::noCa),
                    quirk("no keyCertSign", ca -> ca.keyUsage(DIGITAL_SIGNATURE)),
                    quirk("keyCertSign", ca -> ca.keyUsage(KEY_CERT_SIGN)),
                    quirk("path length 0", ca -> ca.ca(0)),
                    quirk("path length 1", ca -> ca.ca(1)),
                    quirk("clientAuth", ca -> ca.usages(CLIENT_AUTH)),
                    quirk("serverAuth", ca -> ca.usages(SERVER_AUTH)),
                    quirk("both usages", ca -> ca.usages(SERVER_AUTH, CLIENT_AUTH)),
                    quirk("any usage", ca -> ca.usages(ANY_USAGE)),
                    quirk("permits DNS", ca -> ca.permits(dns("raft.example"))),
                    quirk("permits DNS after a dot", ca -> ca.permits(dns(".raft.example"))),
                    quirk("excludes DNS", ca -> ca.excludes(dns("raft.example"))),
                    quirk("excludes DNS after a dot", ca -> ca.excludes(dns(".raft.example"))),
                    quirk("permits IP", ca -> ca.permits(ip("0a000000ff000000"))),
                    quirk("excludes IP", ca -> ca.excludes(ip("0a000000ff000000"))),
                    quirk("permits URI", ca -> ca.permits(uri("raft.example"))),
                    quirk(
                            "unknown critical extension",
                            CertificateDraft::unknownCriticalExtension)));

    private static final Map<String, Consumer<CertificateDraft>> LEAF_QUIRKS =
            new TreeMap<>(Map.ofEntries(
                    quirk("expired", leaf -> leaf.days(-9, -1)),
                    quirk("not yet valid", leaf -> leaf.days(1, 9)),
                    quirk("is a CA", CertificateDraft::ca),
                    quirk("digitalSignature", leaf -> leaf.keyUsage(DIGITAL_SIGNATURE)),
                    quirk("only keyEncipherment", leaf -> leaf.keyUsage(KEY_ENCIPHERMENT)),
                    quirk("clientAuth", leaf -> leaf.usages(CLIENT_AUTH)),
                    quirk("serverAuth", leaf -> leaf.usages(SERVER_AUTH)),
                    quirk("both usages", leaf -> leaf.usages(SERVER_AUTH, CLIENT_AUTH)),
                    quirk("any usage", leaf -> leaf.usages(ANY_USAGE)),
                    quirk(
                            "unknown critical extension",
                            CertificateDraft::unknownCriticalExtension)));

    private static final Map<String, Consumer<CertificateDraft>> NAMES =
            new TreeMap<>(Map.ofEntries(
                    quirk("no names", leaf -> {}),
                    quirk("inside", leaf -> leaf.names(dns("n1.raft.example"), ip("0a000001"))),
                    quirk("outside", leaf -> leaf.names(dns("n1.other.example"), ip("c0a80001"))),
                    quirk(
                            "in and out",
                            leaf -> leaf.names(dns("a.raft.example"), dns("notraft.example"))),
                    quirk("wildcard", leaf -> leaf.names(dns("*.raft.example"))),
                    quirk("SPIFFE id", leaf -> leaf.names(uri("spiffe://raft.example/app"))),
                    quirk(
                            "raftd URI",
                            leaf -> leaf.names(uri("raftd:node:n1"), dns("n1.raft.example")))));

    final Side side;
    final List<X509Certificate> presented = new ArrayList<>();
    final List<X509Certificate> trusted = new ArrayList<>();

    /** What is special about this chain, such as "root: expired". */
    final List<String> traits = new ArrayList<>();

    private final Random random;

    RandomChain(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        side = random.nextBoolean() ? Side.SERVER : Side.CLIENT;
        CertificateDraft root = ca("root", 0);
        X509Certificate rootCertificate = root.signedBy(root);
        CertificateDraft issuer = root;
        for (int i = 1, count = random.nextInt(3); i <= count; i++) {
            CertificateDraft intermediate = ca("intermediate" + i, i);
            presented.add(0, intermediate.signedBy(issuer));
            if (sometimes(8, "an expired copy of an intermediate")) {
                presented.add(random.nextInt(2), intermediate.days(-30, -20).signedBy(issuer));
            }
            issuer = intermediate;
        }
        chooseTrusted(root, rootCertificate);
        disorder(rootCertificate);
        CertificateDraft leaf = new CertificateDraft("n1", KEYS.get(3));
        apply(NAMES, "leaf", leaf);
        if (random.nextInt(3) == 0) {
            apply(LEAF_QUIRKS, "leaf", leaf);
        }
        boolean forged = sometimes(30, "a forged signature");
        presented.add(0, leaf.signedBy(forged ? issuer.withKeys(KEYS.get(5)) : issuer));
    }

    private static Map.Entry<String, Consumer<CertificateDraft>> quirk(
            String name, Consumer<CertificateDraft> change) {
        return Map.entry(name, change);
    }

    private CertificateDraft ca(String name, int key) {
        CertificateDraft ca = new CertificateDraft(name, KEYS.get(key)).ca();
        if (random.nextInt(5) < 2) {
            apply(CA_QUIRKS, name, ca);
        }
        return ca;
    }

    private void chooseTrusted(CertificateDraft root, X509Certificate rootCertificate) {
        CertificateDraft other = new CertificateDraft("other", KEYS.get(4)).ca();
        if (sometimes(6, "cross-signed")) {
            presented.add(root.signedBy(other));
            boolean expired = sometimes(3, "the cross-signer has expired");
            trusted.add((expired ? other.days(-30, -20) : other).signedBy(other));
            if (sometimes(2, "both roots are trusted")) {
                trusted.add(rootCertificate);
            }
        } else if (sometimes(20, "another root is trusted")) {
            trusted.add(other.signedBy(other));
        } else if (!presented.isEmpty() && sometimes(8, "only an intermediate is trusted")) {
            trusted.add(presented.get(random.nextInt(presented.size())));
        } else {
            trusted.add(rootCertificate);
            if (sometimes(8, "an expired copy of the root is trusted")) {
                trusted.add(random.nextInt(2), root.days(-30, -20).signedBy(root));
            }
        }
    }

    private void disorder(X509Certificate root) {
        if (!presented.isEmpty() && sometimes(20, "a certificate is missing")) {
            presented.remove(random.nextInt(presented.size()));
        }
        if (sometimes(3, "the root is presented")) {
            presented.add(root);
        }
        if (!presented.isEmpty() && sometimes(4, "a duplicate")) {
            presented.add(presented.get(random.nextInt(presented.size())));
        }
        if (sometimes(6, "an expired stranger")) {
            CertificateDraft stranger = new CertificateDraft("stranger", KEYS.get(5)).ca();
            presented.add(stranger.days(-30, -20).signedBy(stranger));
        }
        if (sometimes(3, "shuffled")) {
            Collections.shuffle(presented, random);
        }
    }

    private void apply(
            Map<String, Consumer<CertificateDraft>> quirks, String to, CertificateDraft draft) {
        var quirk = List.copyOf(quirks.entrySet()).get(random.nextInt(quirks.size()));
        traits.add(to + ": " + quirk.getKey());
        quirk.getValue().accept(draft);
    }

    private boolean sometimes(int oneIn, String trait) {
        return random.nextInt(oneIn) == 0 && traits.add(trait);
    }

    boolean has(String pattern) {
        return traits.stream().anyMatch(trait -> trait.matches(pattern));
    }
}
