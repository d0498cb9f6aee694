package io.raftctl.members;

import io.raftctl.cli.Failure;
import io.raftd.protocol.Endpoint;
import io.raftd.text.TypedText;

import org.jspecify.annotations.Nullable;

/** A node and its address on the command line: {@code ID HOST:PORT} or {@code ID=HOST:PORT}. */
record NodeAtAddress(String name, @Nullable String addressText) {
    /** Parses the parameter that names the node, and the parameter ADDR if there is one. */
    static NodeAtAddress parse(String node, @Nullable String address) {
        int equals = node.indexOf('=');
        if (equals < 0) {
            return new NodeAtAddress(node, address);
        }
        if (node.indexOf('=', equals + 1) >= 0 || address != null && address.contains("=")) {
            throw Failure.usage("'" + node + (address == null ? "" : " " + address)
                            + "' names several nodes")
                    .withNext("run this command once for each node");
        }
        if (address != null) {
            throw Failure.usage(
                            "two addresses were specified: '" + node + "' and '" + address + "'")
                    .withNext("pass only one");
        }
        return new NodeAtAddress(
                TypedText.strip(node.substring(0, equals)), node.substring(equals + 1));
    }

    @Nullable
    Endpoint address() {
        return addressText == null ? null : MemberArguments.address(addressText);
    }

    /** Returns the address, or fails with the right form of {@code raftctl member update}. */
    Endpoint requiredAddress() {
        Endpoint address = address();
        if (address == null) {
            throw Failure.usage("ADDR is missing").withNext("raftctl member update ID HOST:PORT");
        }
        return address;
    }
}
