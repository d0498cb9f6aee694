package io.raftd.security;

import io.raftd.protocol.wire.TlsStatus;
import io.raftd.tls.TlsException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what does not protect a node as its operator expects, and keeps it for the node's status.
 * This class is thread-safe.
 */
final class TlsWarnings {
    private static final Logger log = LoggerFactory.getLogger(TlsWarnings.class);

    private static final int MAX_LENGTH = 500;

    private final Set<CertificateRule> nearlyMissed = new HashSet<>();
    private final Map<CertificateRule, String> flawedRules = new LinkedHashMap<>();
    private String failedReload = "";

    /** Starts over with changed rules or files. */
    synchronized void restart(Map<CertificateRule, String> flaws) {
        flawedRules.clear();
        flawedRules.putAll(flaws);
        flaws.values().forEach(log::warn);
        nearlyMissed.clear();
    }

    /** Notes why the configuration could not be reloaded, or with an empty text that it was. */
    synchronized void reloaded(String failure) {
        failedReload = failure.substring(0, Math.min(failure.length(), MAX_LENGTH));
    }

    /** Withdraws the warning of any rule that does match a verified certificate, however odd. */
    synchronized void verified(X509Certificate certificate) {
        flawedRules.keySet().removeIf(rule -> rule.selects(certificate));
    }

    /** Logs, once for each rule, that it narrowly misses an admitted certificate. */
    void admitted(AccessPolicy policy, X509Certificate certificate) throws TlsException {
        policy.nearMisses(certificate).forEach((rule, warning) -> {
            if (isFirstMiss(rule)) {
                log.warn(warning);
            }
        });
    }

    private synchronized boolean isFirstMiss(CertificateRule rule) {
        return nearlyMissed.add(rule);
    }

    synchronized void addTo(TlsStatus.Builder status) {
        status.setFailedReload(failedReload);
        if (!flawedRules.isEmpty()) {
            status.setFlawedRule(flawedRules.values().iterator().next());
        }
    }
}
