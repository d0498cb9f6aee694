package io.raftd;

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
import io.raftd.host.FormerOptions;
import io.raftd.host.InitCommands;
import io.raftd.host.NodeLookup;
import io.raftd.host.OutputPaths;
import io.raftd.host.StartCommand;
import io.raftd.host.StopCommand;
import io.raftd.host.TlsMarker;
import io.raftd.logging.SystemdJournal;
import io.raftd.node.port.StateTooLarge;
import io.raftd.node.port.StorageFailure;
import io.raftd.text.Advice;
import io.raftd.text.TerminalText;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
        String version = version();
        DaemonConfig config;
        Flags.Invocation invocation;
        SettingValues options;
        Path logFile;
        List<Advice> warnings = List.of();
        try {
            invocation = new Flags(Build.describe(version)).parse(args);
            if (invocation.text() != null) {
                System.out.print(invocation.text());
                return 0;
            }
            if (invocation.verb().isForRunningNode()) {
                return control(invocation);
            }
            options = options(invocation);
            FormerOptions.require(options, invocation.verb() == Verb.CHECK ? "check" : "start");
            warnings = options.warnings();
            config = DaemonConfig.of(options);
            TlsMarker.check(config, options);
            logFile = Diagnostics.logFile(config, invocation.detach());
            OutputPaths.check(options, invocation.config());
            if (invocation.verb() == Verb.CHECK) {
                warnings.forEach(Main::warn);
                return new StartupCheck(config, System.out, System.err).run().number();
            }
            if (Boolean.getBoolean("raftd.onlyLook")) {
                return new StartCommand(config, options).isRunning() ? 0 : ExitCode.FAILED.number();
            }
            if (invocation.detach() != Detachment.isAwaited()) {
                throw ExitException.usage(
                        invocation.verb() == Verb.START
                                ? "start must be the launcher's first argument"
                                : "--detach works only as an option of the launcher",
                        "raftd start OPTIONS");
            }
        } catch (ExitException e) {
            warnings.forEach(Main::warn);
            System.err.print(SystemdJournal.STDERR.mark(Level.ERROR, e.text() + "\n"));
            return e.code().number();
        }
        Diagnostics diagnostics = new Diagnostics(config, logFile, invocation.detach());
        warnings.forEach(warning -> LoggerFactory.getLogger(Main.class).warn("{}", warning));
        Supplier<SettingValues> reread = ConfigFile.isReadOnce(invocation.config())
                ? () -> options
                : () -> options(invocation);
        Service service = new Service(config, version, options, reread, diagnostics);
        ExitCode code = serve(config, service, invocation.verb());
        diagnostics.flush();
        return code.number();
    }

    private static int control(Flags.Invocation invocation) throws InterruptedException {
        if (invocation.verb() == Verb.STOP) {
            StopCommand stop = new StopCommand(
                    new NodeLookup(invocation), invocation.timeout(), invocation.force());
            System.out.println(TerminalText.escape(stop.run()));
            return 0;
        }
        boolean asks = invocation.verb() == Verb.STATUS;
        InitCommands node = new InitCommands(invocation);
        InitCommands.Outcome outcome = asks ? node.status() : node.reload();
        String lines = outcome.text()
                .lines()
                .map(line -> TerminalText.escape(line) + "\n")
                .collect(Collectors.joining());
        if (asks || outcome.exit() == 0) {
            System.out.print(SystemdJournal.STDOUT.mark(Level.INFO, lines));
        } else {
            System.err.print(SystemdJournal.STDERR.mark(Level.ERROR, "raftd: " + lines));
        }
        return outcome.exit();
    }

    private static void warn(Advice warning) {
        System.err.println("raftd: warning: " + warning.text());
    }

    private static SettingValues options(Flags.Invocation invocation) {
        return SettingValues.of(invocation.flags(), System.getenv(), invocation.config());
    }

    private static ExitCode serve(DaemonConfig config, Service service, Verb verb)
            throws InterruptedException {
        try {
            return service.run(verb == Verb.START);
        } catch (RuntimeException | Error e) {
            Logger log = LoggerFactory.getLogger(Main.class);
            ExitCode code = ExitCode.of(e);
            if (code == ExitCode.FAILED) {
                log.error(
                        "{}",
                        Advice.of(
                                "stopped by an internal error", "report it with this stack trace"),
                        e);
            } else if (e instanceof StorageFailure failure) {
                log.error("{}", ExitException.of(failure, config.data()).advice());
            } else if (e instanceof ExitException exit) {
                log.error("{}", exit.advice());
            } else if (e instanceof StateTooLarge tooLarge) {
                log.error("{}", tooLarge.advice());
            } else if (code == ExitCode.OUT_OF_MEMORY) {
                log.error(
                        "{}",
                        Advice.of(
                                "out of memory: " + e.getMessage(),
                                "raise -Xmx in RAFTD_JAVA_OPTS"));
            } else {
                log.error(String.valueOf(e.getMessage()));
            }
            return code;
        }
    }

    private static String version() {
        return Objects.requireNonNullElse(
                Main.class.getPackage().getImplementationVersion(), "development");
    }
}
