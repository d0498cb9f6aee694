package io.raftctl.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.protocol.wire.Written;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what an exact import does about users, and about a commit that fails. */
class ExactImportTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<Restore.Commit> commits = new CopyOnWriteArrayList<>();
    private final SampleDatabase etcd = new SampleDatabase(1).put("k", "v", 0).user("root", "root");

    @AfterEach
    void close() {
        cluster.close();
    }

    private Cli.Result run(AccountList.Builder present, ErrorCode atCommit) {
        TxnResult empty = TxnResult.newBuilder()
                .addResults(TxnResult.OpResult.getDefaultInstance())
                .build();
        cluster.on(
                OpCase.TXN,
                (node, request, body) -> Answer.of(Response.newBuilder().setTxn(empty)));
        cluster.on(
                OpCase.AUTH_READ,
                (node, request, body) -> Answer.of(Response.newBuilder().setAccounts(present)));
        cluster.on(OpCase.RESTORE, (node, request, body) -> {
            if (request.getRestore().hasCommit()) {
                commits.add(request.getRestore().getCommit());
                if (atCommit != ErrorCode.OK) {
                    return Answer.failed(atCommit, "not now");
                }
            }
            return Answer.of(
                    Response.newBuilder().setWritten(Written.newBuilder().setRevision(9)));
        });
        return cluster.cli().stdin(etcd.backup()).run("import", "etcd", "--file", "-");
    }

    private static AccountList.Builder withAUser() {
        return AccountList.newBuilder().addUsers(AccountList.User.newBuilder().setName("mine"));
    }

    @Test
    void raftdKeepsItsUsersIfOnlyItHasAuthenticationOn() {
        Cli.Result result = run(withAUser().setEnabled(true), ErrorCode.OK);
        assertThat(result.err()).contains("leaves out etcd's 1 user", "is at revision 9");
        assertThat(commits).containsExactly(Restore.Commit.getDefaultInstance());
    }

    @Test
    void asksBeforeItReplacesUsers() {
        Cli.Result result = run(withAUser(), ErrorCode.OK);
        assertThat(result.err()).contains("Replace 1 user and 0 roles in raftd?");
        assertThat(commits).isEmpty();
    }

    @Test
    void deniedCommitMayHaveTurnedAuthenticationOn() {
        etcd.authentication(true);
        Cli.Result result = run(AccountList.newBuilder(), ErrorCode.DENIED);
        assertThat(result.err()).contains("the import may have taken effect", "RAFTCTL_USER");
        assertThat(result.exit()).isEqualTo(10);
    }

    @Test
    void writeOfAClientStopsTheImport() {
        Cli.Result result = run(AccountList.newBuilder(), ErrorCode.COMPARE_FAILED);
        assertThat(result.err()).contains("the import stopped; no key has changed", "to merge");
        assertThat(result.exit()).isEqualTo(7);
    }
}
