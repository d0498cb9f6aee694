package io.raftctl.backup.recover;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.protocol.ErrorCode;

import java.nio.file.Path;

/**
 * {@code raftctl recover survey}: prints a JSON summary of a stopped node's data directory, as
 * input for {@code raftctl recover plan}.
 */
final class RecoverSurveyCommand extends Verb {
    private final Value<Path> directory = SharedOptions.dataDirectory(syntax).required();

    RecoverSurveyCommand() {
        super(Effect.READS_LOCAL, """
                Summarize a stopped node's surviving data
                Prints one JSON document with a checksum. Save it for 'raftctl recover plan'.
                Verifies the whole data directory and changes nothing.
                If the node's data is damaged, the survey covers the part before the damage. The
                file DIR/identity must be intact.
                Exit code 6: the node is running.
                Exit code 7: DIR is not the data directory of a member.
                Exit code 9: DIR is damaged; if a survey was printed anyway, you can use it.
                $ raftctl recover survey --data-dir /var/lib/raftd > n1.survey
                $ ssh n4 raftctl recover survey --data-dir /var/lib/raftd > n4.survey
                """);
    }

    @Override
    protected void run() {
        Survivor survivor = Survivor.read(directory.get(), globals().progress());
        globals().output().indivisible().write(survivor.encode());
        globals().output().flush();
        if (survivor.damaged()) {
            throw new Failure(
                            ErrorCode.CORRUPT,
                            survivor.node() + " is damaged; the survey covers only its intact data")
                    .withDetails(survivor.damage())
                    .withNext("pass this survey to raftctl recover plan, along with any others");
        }
    }
}
