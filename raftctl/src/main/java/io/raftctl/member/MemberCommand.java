package io.raftctl.member;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/** {@code raftctl member} groups the commands that list and change the cluster's members. */
public final class MemberCommand implements Verb, VerbGroup {
    private final Globals globals;

    public MemberCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Shows and changes who belongs to the cluster.");
        syntax.examples(
                "raftctl member list",
                "raftctl member add n4 10.0.0.4:7001",
                "raftctl member replace n3 n3",
                "raftctl member can-stop n2 && systemctl restart raftd");
    }

    @Override
    public List<String> names() {
        return List.of(
                "list",
                "add",
                "promote",
                "demote",
                "remove",
                "replace",
                "update",
                "reconfigure",
                "can-stop");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "list" -> new MemberListCommand(globals);
            case "add" -> new MemberAddCommand(globals);
            case "promote" -> new MemberPromoteCommand(globals);
            case "demote" -> new MemberDemoteCommand(globals);
            case "remove" -> new MemberRemoveCommand(globals);
            case "replace" -> new MemberReplaceCommand(globals);
            case "update" -> new MemberUpdateCommand(globals);
            case "reconfigure" -> new MemberReconfigureCommand(globals);
            case "can-stop" -> new MemberCanStopCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
