package io.raftctl.tls;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.tls.TlsException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * The base class of the {@code raftctl tls} subcommands that issue certificates. It declares the
 * DIR parameter (the directory of the certificate authority) and the {@code --days} option, and it
 * reports errors.
 */
abstract class IssuingVerb extends Verb implements Callable<Integer> {
    private static final int MAX_DAYS = 36_500;

    private Path directory = Path.of("");
    private int days = CaDirectory.DEFAULT_DAYS;

    /** Declares DIR and --days. Call this before declaring other parameters. */
    final void describeDirectory(Syntax syntax, String about) {
        syntax.parameter("DIR").about(about).takes(Path.class, path -> directory = path);
        syntax.option("--days")
                .label("N")
                .about("how long new certificates are valid (default " + days + ")")
                .takes(Integer.class, n -> days = n);
    }

    abstract IssueReport run(CaDirectory ca) throws IOException;

    @Override
    public final Integer call() {
        if (days < 1 || days > MAX_DAYS) {
            throw Failure.usage("--days " + days + " is out of range")
                    .withNext("a number from 1 to " + MAX_DAYS);
        }
        try {
            IssueReport report = run(new CaDirectory(directory, days));
            if (!report.written().isEmpty()) {
                globals().invocation().changed();
            }
            globals().output().print(report);
            return 0;
        } catch (TlsException e) {
            throw new Failure(ErrorCode.FAILED, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot use " + directory + ": " + FileProblem.reason(directory, e))
                    .withNext("check the path and its owner, then run this command again");
        }
    }
}
