package io.raftctl.storage.entries;

import static io.raftd.kv.TestCommands.unconditional;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks which commands {@code log show --prefix app/} shows. */
class WrittenKeysTest {
    private final WrittenKeys app = new WrittenKeys(bytes("app/"));

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static Transaction deleting(KeyRange keys) {
        return unconditional(new TransactionOp.Delete(keys, false));
    }

    @Test
    void aDeletionCountsIfItsRangeOverlapsThePrefix() {
        assertThat(List.of("", "ap", "app/", "app/x/"))
                .allMatch(prefix -> app.matches(deleting(KeyRange.prefix(bytes(prefix)))));
        assertThat(List.of("app0", "app.", "b"))
                .noneMatch(prefix -> app.matches(deleting(KeyRange.prefix(bytes(prefix)))));
        assertThat(app.matches(deleting(KeyRange.of(bytes("app"))))).isFalse();
        assertThat(app.matches(deleting(new KeyRange(bytes("a"), bytes("app/")))))
                .isFalse();
    }

    @Test
    void looksIntoFencesAndBranchesButNotAtReads() {
        Transaction inner = deleting(KeyRange.of(bytes("app/a")));
        assertThat(app.matches(new Transaction(List.of(), List.of(), List.of(inner))))
                .isTrue();
        assertThat(app.matches(new MvccCommand.Fenced(
                        bytes("lock"), 1, new Command.Increment(bytes("app/n"), 1))))
                .isTrue();
        assertThat(app.matches(new Command.Put(bytes("other"), bytes("app/")))).isFalse();
        assertThat(app.matches(unconditional(new TransactionOp.Range(
                        KeyRange.prefix(bytes("app/")), 0, 0, TransactionOp.Detail.FULL, false))))
                .isFalse();
    }

    @Test
    void aRestoreChangesEveryKey() {
        assertThat(app.matches(new RestoreStep.Commit(new UUID(1, 1)))).isTrue();
    }
}
