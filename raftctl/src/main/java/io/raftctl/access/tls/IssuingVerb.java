package io.raftctl.access.tls;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.tls.TlsException;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The base class of the {@code raftctl tls} subcommands that issue certificates. It declares the
 * DIR parameter (the directory of the certificate authority) and the {@code --days} option, and it
 * reports errors.
 */
abstract class IssuingVerb extends Verb {
    private static final int MAX_DAYS = 36_500;

    private final Value<Path> directory;
    private final Value<Integer> days;

    /** {@code about} describes the parameter DIR. */
    IssuingVerb(Effect effect, String about, String help) {
        super(effect, help);
        directory = syntax.path("DIR", about).required();
        days = syntax.integer("--days N", """
                how long new certificates are valid (default %s)
                """.formatted(CaDirectory.DEFAULT_DAYS))
                .orElse(CaDirectory.DEFAULT_DAYS);
    }

    abstract IssueReport run(CaDirectory ca) throws IOException;

    @Override
    protected final void run() {
        if (days.get() < 1 || days.get() > MAX_DAYS) {
            throw Failure.usage("--days " + days.get() + " is out of range")
                    .withNext("use a number from 1 to " + MAX_DAYS);
        }
        try {
            IssueReport report = run(new CaDirectory(directory.get(), days.get()));
            if (!report.written().isEmpty()) {
                globals().invocation().changed();
            }
            print(report);
        } catch (TlsException e) {
            throw new Failure(ErrorCode.FAILED, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot use " + directory.get() + ": "
                                    + FileProblem.reason(directory.get(), e))
                    .withNext("check the path and its owner, then run this command again");
        }
    }
}
