package io.raftctl.members.restart;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.text.InvalidInputException;
import io.raftd.text.ShellWord;
import io.raftd.text.Step;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The operator's command, with placeholders for the node to restart. */
record CommandTemplate(List<String> words) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(id|host|address)}");

    boolean namesTheNode() {
        return words.stream().anyMatch(word -> PLACEHOLDER.matcher(word).find());
    }

    /**
     * Returns the command for a node. The values come from other machines, and ssh hands them to a
     * remote shell, so only well-formed ids and addresses that cannot be an option are accepted.
     */
    List<String> of(NodeView node) {
        Endpoint address = checkedAddress(node);
        return words.stream()
                .map(word -> word.replace("{id}", node.name())
                        .replace("{host}", address.host())
                        .replace("{address}", address.toString()))
                .toList();
    }

    private static Endpoint checkedAddress(NodeView node) {
        String problem;
        try {
            NodeId.parse(node.name());
            Endpoint address = Endpoint.parseStored(node.address());
            if (!address.host().startsWith("-")) {
                return address;
            }
            problem = "its address '" + node.address() + "' would be mistaken for an option";
        } catch (InvalidInputException e) {
            problem = e.getMessage();
        }
        throw new Failure(
                        ErrorCode.REFUSED,
                        "cannot build the restart command for " + node.name() + ": " + problem)
                .withNext(Step.run("member", "list"));
    }

    /** Returns the words as a line for a shell. */
    static String line(List<String> words) {
        return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }
}
