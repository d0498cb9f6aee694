package io.raftd.host;

import io.raftd.config.Protection;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a node was started, in a form that means the same from any working directory.
 *
 * @param options the value of each option by its flag, including {@code --config}
 * @param variables the environment variables that set the node's JVM and log level
 * @param workingDirectory to which the paths in the Java options are relative
 * @param origin names the note of 2.0.0 that this was made from, or is empty
 * @param tls whether the node had TLS, which its configuration file may have set
 */
public record LastStart(
        Map<String, String> options,
        Map<String, String> variables,
        Path workingDirectory,
        String origin,
        boolean tls) {
    static final String CONFIG = "--config";

    /** Stands for a configuration that came from a pipe, and so cannot be read again. */
    static final String PIPE = "-";

    private static final List<String> VARIABLES = List.of("RAFTD_SHARED_BY", "RAFTD_LOG_LEVEL");

    /** Describes the start of this process, which has made {@code settings} of its flags. */
    public static LastStart of(
            Map<Setting, String> flags, @Nullable Path config, SettingValues settings) {
        Path here = Path.of("").toAbsolutePath();
        return of(
                flags,
                config,
                System.getenv(),
                here,
                "",
                Protection.of(settings).hasTls());
    }

    static LastStart of(
            Map<Setting, String> flags,
            @Nullable Path config,
            Map<String, String> environment,
            Path workingDirectory,
            String origin,
            boolean tls) {
        Map<String, String> options = options(flags, workingDirectory);
        options.remove(Setting.ENABLE_FAULT_INJECTION.flag());
        if (config != null) {
            Path file = config.toString().equals(PIPE) ? null : resolve(workingDirectory, config);
            options.put(
                    CONFIG, NodeCommandLine.realFile(file) == null ? PIPE : String.valueOf(file));
        }
        Map<String, String> variables = new HashMap<>(environment);
        variables.keySet().retainAll(VARIABLES);
        variables.putAll(JavaOptions.toStore(environment));
        return new LastStart(options, variables, workingDirectory, origin, tls);
    }

    /** Returns the value of each flag, with absolute paths. */
    static Map<String, String> options(Map<Setting, String> flags, Path workingDirectory) {
        Map<String, String> options = new TreeMap<>();
        flags.forEach((setting, value) -> options.put(
                setting.flag(),
                setting.isPath() ? resolve(workingDirectory, Path.of(value)).toString() : value));
        return options;
    }

    /** A path that begins with .. must still work after the working directory is deleted. */
    private static Path resolve(Path directory, Path path) {
        return path.startsWith("..") && path.getNameCount() > 1 && directory.getParent() != null
                ? resolve(directory.getParent(), path.subpath(1, path.getNameCount()))
                : directory.resolve(path);
    }

    /** Returns the arguments for these options. */
    static List<String> arguments(Map<String, String> options) {
        List<String> arguments = new ArrayList<>();
        options.forEach((flag, value) -> arguments.addAll(
                value.matches("true|false|-.*")
                        ? List.of(flag + "=" + value)
                        : List.of(flag, value)));
        return arguments;
    }
}
