package io.raftctl.members;

import io.raftctl.cli.Globals;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;

/**
 * Suggests new endpoints after a membership change. The endpoints are the addresses that the user
 * has configured for raftctl. The advice is needed if the change has left no member at any of these
 * addresses.
 */
final class EndpointAdvice {
    private EndpointAdvice() {}

    /** Prints the advice, if the change makes it necessary. */
    static void give(Globals globals, ClusterView before, MembersChanged changed) {
        List<String> remaining =
                MemberStep.members(changed).stream().map(MemberInfo::getAddress).toList();
        List<String> gone = before.members().stream()
                .map(NodeView::address)
                .filter(address -> !remaining.contains(address))
                .toList();
        List<Endpoint> given = globals.connection().endpoints();
        if (!remaining.isEmpty() && overlap(given, gone) && !overlap(given, remaining)) {
            globals.say("None of your endpoints points to a current member");
            ClusterContext source = globals.connection().endpointsSource();
            String step = source == null || source.name() == null
                    ? "export RAFTCTL_ENDPOINTS="
                    : "in " + source.source() + ", set endpoints to ";
            globals.say("  next: " + step + String.join(",", remaining));
        }
    }

    private static boolean overlap(List<Endpoint> given, List<String> addresses) {
        return given.stream()
                .anyMatch(endpoint -> addresses.stream().anyMatch(a -> isSame(endpoint, a)));
    }

    /** Compares resolved addresses, so that {@code localhost} matches {@code 127.0.0.1}. */
    private static boolean isSame(Endpoint endpoint, String address) {
        try {
            Endpoint other = Endpoint.parse(address);
            return endpoint.equals(other)
                    || endpoint.port() == other.port()
                            && !Collections.disjoint(resolve(endpoint), resolve(other));
        } catch (UnknownHostException | IllegalArgumentException unusable) {
            return false;
        }
    }

    private static List<InetAddress> resolve(Endpoint endpoint) throws UnknownHostException {
        return List.of(InetAddress.getAllByName(endpoint.host()));
    }
}
