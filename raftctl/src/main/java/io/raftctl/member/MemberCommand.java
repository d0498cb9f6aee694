package io.raftctl.member;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl member} groups the commands that list and change the cluster's members. */
public final class MemberCommand extends VerbGroup {
    @Override
    public void describe(Syntax syntax) {
        syntax.about("Add, remove and replace nodes");
        syntax.examples(
                "raftctl member list",
                "raftctl member add n4 10.0.0.4:7001",
                "raftctl member replace n3 n3",
                "raftctl member can-stop n2 && systemctl restart raftd");
    }

    @Override
    protected String usual() {
        return "list";
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("list")) return new MemberListCommand();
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
