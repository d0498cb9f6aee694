package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Protection;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DirectoryLock;
import io.raftd.storage.file.DiskFiles;
import io.raftd.text.ShellWord;
import io.raftd.text.TerminalText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Completes a command that names only a data directory, such as {@code raftd start --data DIR},
 * with the settings of the node's last start.
 *
 * <p>The heap must be known before the node's JVM starts. So the launcher runs this in a JVM of its
 * own, and then starts over with the result. Every node thus runs with a full command line.
 */
public final class ShortStart {
    private final Flags.Invocation invocation;
    private final Path data;
    private final LastStartFile file;

    public ShortStart(Flags.Invocation invocation) {
        this.invocation = invocation;
        data = DaemonConfig.data(SettingValues.of(invocation.flags(), Map.of(), null));
        file = new LastStartFile(data);
    }

    /** Returns whether the command lacks the settings of a node, but says where they are. */
    public static boolean isWanted(Flags.Invocation invocation) {
        return !invocation.verb().isForRunningNode()
                && invocation.config() == null
                && invocation.flags().containsKey(Setting.DATA)
                && !invocation.flags().containsKey(Setting.ID);
    }

    public Path data() {
        return data;
    }

    /** Returns the shell commands that set the full command's variables and arguments. */
    public String script() {
        try {
            LastStart last = lastStart();
            List<String> arguments = arguments(last);
            String script = environment(last) + "set --"
                    + arguments.stream()
                            .map(word -> " " + ShellWord.of(word))
                            .collect(Collectors.joining());
            String config = last.options().get(LastStart.CONFIG);
            System.err.println(TerminalText.escape("raftd: using the settings in " + file.path()
                    + (config == null ? "" : " and " + config)));
            if (!last.variables().containsKey(JavaOptions.VARIABLE)) {
                System.err.println(
                        "raftd: warning: release 2.0.0 did not store the node's Java options or"
                                + " --config");
            }
            return script;
        } catch (IOException e) {
            throw ExitException.usage(DataPathProblem.unusable(data, e));
        }
    }

    private LastStart lastStart() throws IOException {
        String lock = file.readOwn(DirectoryLock.HIDDEN);
        LastStart last = Release200Settings.isOlder(lock)
                ? Release200Settings.adopt(file, lock)
                : file.read();
        if (last == null) {
            throw unknown(data);
        }
        return last;
    }

    private List<String> arguments(LastStart last) throws IOException {
        if (LastStart.PIPE.equals(last.options().get(LastStart.CONFIG))) {
            throw refusal(
                    "the node's configuration was not stored, because it came from a pipe", data);
        }
        if (invocation.flags().containsKey(Setting.BOOTSTRAP)) {
            throw ExitException.usage(
                    "--bootstrap needs --id, because without --id raftd uses the node's stored"
                            + " settings, and will not create a cluster from them",
                    "omit --bootstrap, or pass all of the node's options");
        }
        Map<String, String> options = new TreeMap<>(last.options());
        options.putAll(LastStart.options(invocation.flags(), Path.of("").toAbsolutePath()));
        options.put(Setting.JOIN_ONLY.flag(), "true");
        // The list also gives the node's own address, which is outdated once the node has moved.
        String listen = invocation.flags().get(Setting.LISTEN);
        String list = options.get(Setting.BOOTSTRAP.flag());
        if (list != null
                && listen != null
                && !listen.equals(last.options().get(Setting.LISTEN.flag()))) {
            options.remove(Setting.BOOTSTRAP.flag());
            options.putIfAbsent(Setting.JOIN.flag(), list.replaceAll("[^,]*=", ""));
        }
        Flags.Invocation full = new Flags("").parse(words(options).toArray(String[]::new));
        SettingValues settings = SettingValues.of(full.flags(), Map.of(), full.config());
        boolean tls = Protection.of(settings).hasTls();
        // The stored flag allowed running without TLS. With TLS, it would admit anonymous clients.
        if (tls && !last.tls() && !invocation.flags().containsKey(Setting.INSECURE)) {
            options.remove(Setting.INSECURE.flag(), "true");
        }
        if (last.tls() && !tls) {
            throw ExitException.usage(
                    "the node last ran with TLS, but its settings no longer enable TLS",
                    "add --tls DIR",
                    "to run without TLS, pass all of the node's options and --insecure");
        }
        requireCluster(DaemonConfig.id(settings), settings);
        return words(options);
    }

    private List<String> words(Map<String, String> options) {
        List<String> words = new ArrayList<>(invocation.verbWords());
        words.addAll(LastStart.arguments(options));
        return words;
    }

    /** Only a member, or a node that was meant to join, has a use for the stored settings. */
    private void requireCluster(String id, SettingValues settings) throws IOException {
        if (invocation.flags().containsKey(Setting.JOIN)) {
            return;
        }
        Identity identity;
        try (DiskFiles files = DiskFiles.openUnlocked(data)) {
            identity = Files.exists(data.resolve(Identity.FILE)) ? Identity.read(files) : null;
        }
        if (identity == null) {
            throw ExitException.usage(
                    data + " contains no node data",
                    "to join a cluster: raftd start --data " + ShellWord.of(data)
                            + " --join HOST:PORT");
        }
        boolean staysUp =
                invocation.verb() != Flags.Verb.RESTART && DirectoryHolder.of(data) != null;
        if (identity.cluster() == null && !settings.has(Setting.JOIN) && !staysUp) {
            throw ExitException.usage(
                    id + " is not in a cluster yet, and raftd will not create a cluster from"
                            + " stored settings",
                    "to create a cluster, repeat the node's first start command with"
                            + " --id and --bootstrap",
                    "to join a cluster, add --join HOST:PORT");
        }
    }

    private String environment(LastStart last) {
        Map<String, String> variables = new TreeMap<>(last.variables());
        variables.keySet().removeAll(System.getenv().keySet());
        variables.put(
                JavaOptions.VARIABLE,
                JavaOptions.restore(
                        last.variables().getOrDefault(JavaOptions.VARIABLE, ""),
                        System.getenv().getOrDefault(JavaOptions.VARIABLE, "")));
        StringBuilder script = new StringBuilder();
        variables.forEach((name, value) -> {
            // The launcher hides the general ones from this JVM. Their last option wins.
            String given = JavaOptions.GENERAL.contains(name) ? "\" ${" + name + "-}\"" : "";
            script.append("export " + name + "=" + ShellWord.of(value) + given + "\n");
        });
        // Java options can have relative paths.
        return script + "cd " + ShellWord.of(last.workingDirectory()) + " 2>/dev/null || cd "
                + ShellWord.of(data) + "\n";
    }

    static ExitException unknown(Path data) {
        if (Files.exists(data.resolve(Identity.FILE))) {
            return refusal(data + " has no stored settings", data);
        }
        return ExitException.usage(
                "--id is missing, and " + data + " contains no node data",
                "to join a cluster: raftd start --id ID --listen HOST:PORT --data "
                        + ShellWord.of(data) + " --join HOST:PORT",
                "to create a cluster, pass --bootstrap ID=HOST:PORT,... instead of --join");
    }

    static ExitException copied(Path data) {
        return refusal(
                data + " was copied or moved, so its stored settings may be those of another node",
                data);
    }

    /** Returns the error for settings that cannot be used. */
    static ExitException refusal(String problem, Path data) {
        return ExitException.usage(
                problem,
                "start the node once with all its options: raftd start --id ID --listen HOST:PORT"
                        + " --data " + ShellWord.of(data) + " ...");
    }
}
