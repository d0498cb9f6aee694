package io.raftctl.members;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.health.inspect.MemberMessagesCommand;
import io.raftctl.health.inspect.MemberSettingsCommand;
import io.raftctl.health.inspect.MemberShowCommand;

import org.jspecify.annotations.Nullable;

/** {@code raftctl member} groups the commands that show and change the cluster's members. */
public final class MemberCommand extends VerbGroup {
    public MemberCommand() {
        super("""
                Inspect, add, remove and replace nodes
                $ raftctl member list
                $ raftctl member show n2
                $ raftctl member add n4 10.0.0.4:7001
                $ raftctl member replace n3 n3
                $ raftctl member can-stop n2 && systemctl restart raftd
                """);
    }

    @Override
    protected String usual() {
        return "list";
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("list")) return new MemberListCommand();
        if (name.is("show")) return new MemberShowCommand();
        if (name.is("messages")) return new MemberMessagesCommand();
        if (name.is("settings")) return new MemberSettingsCommand();
        if (name.is("add")) return new MemberAddCommand();
        if (name.is("promote")) return new MemberPromoteCommand();
        if (name.is("demote")) return new MemberDemoteCommand();
        if (name.is("remove")) return new MemberRemoveCommand();
        if (name.is("replace")) return new MemberReplaceCommand();
        if (name.is("update")) return new MemberUpdateCommand();
        if (name.is("reconfigure")) return new MemberReconfigureCommand();
        if (name.is("can-stop")) return new MemberCanStopCommand();
        return null;
    }
}
