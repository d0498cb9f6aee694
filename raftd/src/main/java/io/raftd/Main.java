package io.raftd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.config.ConfigFile;
import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Flags.Verb;
import io.raftd.config.SettingValues;
import io.raftd.files.Build;
import io.raftd.files.ProgramFiles;
import io.raftd.host.Detachment;
import io.raftd.host.IgnoredSignals;
import io.raftd.host.InitCommands;
import io.raftd.host.LastStart;
import io.raftd.host.NodeLookup;
import io.raftd.host.OutputPaths;
import io.raftd.host.RestartCommand;
import io.raftd.host.ShortStart;
import io.raftd.host.StartCommand;
import io.raftd.host.StopCommand;
import io.raftd.host.TlsMarker;
import io.raftd.host.VerbOutput;
import io.raftd.logging.SystemdJournal;
import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.StorageFailure;
import io.raftd.text.Advice;
import java.nio.file.Path;
import java.security.Security;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The entry point of raftd. It parses the arguments, runs the node and sets the exit code. */
public final class Main {
    private Main() {}

    /** Runs until the node stops, then exits the process. */
    public static void main(String[] args) throws InterruptedException {
        // Libraries change the case of names by the default locale, which fails in Turkish.
        Locale.setDefault(Locale.ROOT);
        // Cache DNS results only briefly: a node's IP address may change, and a container's name
        // does not resolve until the container runs. Set these properties first, because the JVM
        // reads them at its first DNS lookup.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        ProgramFiles.avoidSpawnHelper();
        ProgramFiles.openFiles();
        if (Detachment.isAwaited()) {
            Detachment.begin();
        }
        Runtime.getRuntime().halt(run(args));
    }

    private static int run(String[] args) throws InterruptedException {
        VerbOutput answer = new VerbOutput(false);
        try {
            Flags.Invocation invocation = new Flags(Build.describe(version())).parse(args);
            // The launcher sets this to ask for the rest of a command that may be short.
            boolean completes = Boolean.getBoolean("raftd.completes");
            if (completes && (invocation.text() != null || !ShortStart.isWanted(invocation))) {
                return 0;
            }
            if (invocation.text() != null) {
                System.out.print(invocation.text());
                return 0;
            }
            answer = new VerbOutput(invocation.json());
            if (completes) {
                complete(new ShortStart(invocation));
                return 0;
            }
            return switch (invocation.verb()) {
                case STATUS -> new InitCommands(invocation, answer).status();
                case RELOAD -> new InitCommands(invocation, answer).reload();
                case STOP -> {
                    answer.print(
                            0,
                            new StopCommand(new NodeLookup(invocation), invocation, answer).run());
                    yield 0;
                }
                case RUN, START, RESTART, CHECK -> checkAndStart(invocation, answer);
            };
        } catch (ExitException e) {
            System.err.print(SystemdJournal.STDERR.mark(Level.ERROR, e.text() + "\n"));
            answer.failed(e.code().number(), e.advice().toString());
            return e.code().number();
        }
    }

    private static void complete(ShortStart start) {
        try {
            System.out.writeBytes(start.script().getBytes(UTF_8));
        } catch (StorageFailure e) {
            throw ExitException.of(e, start.data());
        }
    }

    private static int checkAndStart(Flags.Invocation invocation, VerbOutput answer)
            throws InterruptedException {
        Verb verb = invocation.verb();
        // A SIGHUP may announce a change that comes too late for the next line.
        AtomicBoolean hungUp = new AtomicBoolean();
        if (verb != Verb.CHECK) {
            IgnoredSignals.handle("HUP", () -> hungUp.set(true));
        }
        SettingValues options = options(invocation);
        DaemonConfig config;
        Path logFile;
        try {
            config = DaemonConfig.of(options);
            TlsMarker.check(config, options);
            logFile = Diagnostics.logFile(config, invocation.detach());
            OutputPaths.check(options, invocation.config());
        } catch (ExitException e) {
            options.warnings().forEach(Main::warn);
            throw e;
        }
        if (verb == Verb.CHECK) {
            options.warnings().forEach(Main::warn);
            return new StartupCheck(config, System.out, System.err).run().number();
        }
        // The launcher sets this if the node's JVM cannot start beside the running node's.
        boolean startsNoNode = Boolean.getBoolean("raftd.startsNoNode");
        if (!startsNoNode && invocation.detach() != Detachment.isAwaited()) {
            throw ExitException.usage(
                    verb.starts()
                            ? "'" + verb.word() + "' must be the first argument of the raftd script"
                            : "--detach works only on the command line of the raftd script",
                    "raftd start OPTIONS");
        }
        if (verb == Verb.RESTART) {
            if (startsNoNode && ConfigFile.isReadOnce(invocation.config())) {
                throw ExitException.usage(
                        "cannot read the configuration from a pipe when restarting a node whose"
                                + " JVM agent listens on a port",
                        "pass a file to --config");
            }
            try {
                new RestartCommand(invocation, options, config, answer).stopIfReplaceable();
            } catch (StorageFailure e) {
                throw ExitException.of(e, config.data());
            }
        }
        if (startsNoNode) {
            boolean done =
                    verb == Verb.RESTART || new StartCommand(config, options, answer).isRunning();
            return done ? 0 : ExitCode.FAILED.number();
        }
        Diagnostics diagnostics = new Diagnostics(config, logFile, invocation.detach());
        options.warnings()
                .forEach(warning -> LoggerFactory.getLogger(Main.class).warn("{}", warning));
        Supplier<SettingValues> reread = ConfigFile.isReadOnce(invocation.config())
                ? () -> options
                : () -> options(invocation);
        Service service = new Service(
                config,
                version(),
                new Service.Settings(
                        options,
                        reread,
                        hungUp,
                        LastStart.of(invocation.flags(), invocation.config(), options)),
                diagnostics,
                answer);
        ExitCode code = serve(config, service, verb, answer);
        diagnostics.flush();
        return code.number();
    }

    private static void warn(Advice warning) {
        System.err.println("raftd: warning: " + warning.text());
    }

    private static SettingValues options(Flags.Invocation invocation) {
        return SettingValues.of(invocation.flags(), System.getenv(), invocation.config());
    }

    private static ExitCode serve(
            DaemonConfig config, Service service, Verb verb, VerbOutput answer)
            throws InterruptedException {
        try {
            return service.run(verb.starts());
        } catch (RuntimeException | Error e) {
            ExitCode code = ExitCode.of(e);
            Advice advice = explain(e, code, config.data());
            Logger log = LoggerFactory.getLogger(Main.class);
            if (code == ExitCode.FAILED) {
                log.error("{}", advice, e);
            } else {
                log.error("{}", advice);
            }
            answer.failed(code.number(), advice.toString());
            return code;
        }
    }

    private static Advice explain(Throwable e, ExitCode code, Path data) {
        if (code == ExitCode.FAILED) {
            return Advice.of(
                    "stopped by an internal error", "report this bug, with the stack trace");
        }
        return switch (e) {
            case StorageFailure failure -> ExitException.of(failure, data).advice();
            case ExitException exit -> exit.advice();
            case StateTooLarge tooLarge -> tooLarge.advice();
            default ->
                Advice.of("out of memory: " + e.getMessage(), "raise -Xmx in RAFTD_JAVA_OPTS");
        };
    }

    private static String version() {
        return Objects.requireNonNullElse(
                Main.class.getPackage().getImplementationVersion(), "development");
    }
}
