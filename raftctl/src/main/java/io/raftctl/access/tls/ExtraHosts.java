package io.raftctl.access.tls;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Value;
import io.raftd.protocol.Endpoint;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;
import io.raftd.tls.HostNames;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The option {@code --san}: the hosts that a node's certificate lists besides the node's own, such
 * as the name of a load balancer.
 */
final class ExtraHosts {
    private static final Pattern NAME =
            Pattern.compile("(?=.{1,253}$)(?![0-9.]*$)(\\*\\.)?([\\w-]{1,63}(\\.|$))+");

    private ExtraHosts() {}

    /** Declares the option, whose values {@link #parse} takes. */
    static Value<List<String>> declare(Syntax syntax, String about) {
        return syntax.text("--san HOST,...", about).repeatable();
    }

    /** Parses the values of the option. An empty value stands for no host. */
    static List<String> parse(List<String> values) {
        return values.stream()
                .filter(value -> !value.isBlank())
                .flatMap(value -> TypedText.items(value).stream())
                .map(ExtraHosts::host)
                .toList();
    }

    /** Parses a host, and drops the port or the scheme of an address. */
    private static String host(String typed) {
        String host = typed.replaceFirst("^\\[(.*)]$", "$1");
        try {
            if (host.contains(":") && HostNames.ipAddress(host) == null) {
                host = Endpoint.parse(host).host();
            }
        } catch (InvalidInputException notAnAddress) {
            throw invalid(typed);
        }
        if (HostNames.ipAddress(host) == null && !NAME.matcher(host).matches()) {
            throw invalid(typed);
        }
        return host;
    }

    private static InvalidInputException invalid(String typed) {
        return new InvalidInputException(
                "--san: '" + typed + "' is not a host name or an IP address",
                "use a list such as db.example.com,*.db.example.com,10.0.0.9");
    }

    /** Returns the end of a sentence about a certificate, which is empty without extra hosts. */
    static String mention(List<String> hosts) {
        return hosts.isEmpty() ? "" : ", also valid for " + Phrases.and(hosts);
    }
}
