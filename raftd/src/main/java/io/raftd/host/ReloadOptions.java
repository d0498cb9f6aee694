package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.Flags;
import io.raftd.config.Protection;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares the options of {@code raftd reload} with those of the node. A reload is only a signal,
 * after which the node rereads its own file, so no option of the command reaches it. An init script
 * repeats the options of the start, which is fine. Any other value would be ignored.
 */
record ReloadOptions(Flags.Invocation command, NodeCommandLine node) {
    /** Returns why the reload would not do what the command asks for, or null. */
    @Nullable
    Advice refusal() throws IOException {
        Path file = NodeCommandLine.realFile(command.config());
        Path own = node.file();
        if (file != null && !file.equals(own) && isComparable(file) && wouldMatter(file)) {
            return Advice.of(
                    "the node was not started with " + file
                            + ", so a reload would not read that file",
                    own == null
                            ? "restart the node with --config " + ShellWord.of(file)
                            : "edit " + own + ", and pass that file to --config");
        }
        Advice refusal = refusal(Setting.LEADER_PRIORITY, DaemonConfig::leaderPriority);
        if (refusal == null) {
            refusal = refusal(Setting.ZONE, DaemonConfig::zone);
        }
        return refusal != null ? refusal : refusal(Setting.LOG_LEVEL, DaemonConfig::level);
    }

    /** A container knows the file by another path, and another user's paths may be hidden. */
    private boolean isComparable(Path file) throws IOException {
        return node.process().isInspectable() && node.process().sees(file);
    }

    /** Another file is harmless if it only leads to the node, or agrees with the node's. */
    private boolean wouldMatter(Path file) {
        return SettingValues.of(node.flags(), node.process().environment(), file)
                .setsReloadableOtherThan(node.settingsWith(Map.of()));
    }

    private @Nullable Advice refusal(Setting setting, Function<SettingValues, Object> parser) {
        String value = differing().get(setting);
        if (value == null
                || parser.apply(node.settingsWith(differing()))
                        .equals(parser.apply(node.settingsWith(Map.of())))) {
            return null;
        }
        String option = setting.flag() + " " + ShellWord.of(value);
        Path own = node.file();
        return Advice.of(
                "a reload only rereads the node's files, so it cannot apply " + option,
                own == null || node.flags().containsKey(setting)
                        ? "restart the node with " + option
                        : "set " + setting.flag().substring(2) + " in " + own
                                + ", then reload without " + setting.flag());
    }

    /**
     * Returns the protection that the command asks for, or null like {@link #wanted}. A command
     * that names the TLS files repeats the options of a start, so it also drops the flags that it
     * lacks, such as {@code --accept-plain}.
     */
    @Nullable
    Protection wantedProtection() throws IOException {
        Map<Setting, String> flags = node.resolvedFlags();
        if (command.flags().containsKey(Setting.TLS) || command.flags().containsKey(Setting.CERT)) {
            flags.keySet().retainAll(command.flags().keySet());
        }
        SettingValues wanted = wanted(flags);
        return wanted == null ? null : Protection.of(wanted);
    }

    /**
     * Returns the node's settings with the command's on top, or null if they depend on a file which
     * only the node can read.
     */
    @Nullable
    SettingValues wanted() throws IOException {
        return wanted(node.resolvedFlags());
    }

    private @Nullable SettingValues wanted(Map<Setting, String> flags) throws IOException {
        Path file = NodeCommandLine.realFile(command.config()) == null
                ? node.namedFile()
                : command.config();
        Path real = NodeCommandLine.realFile(file);
        if (real == null ? node.config() != null : !isComparable(real)) {
            return null;
        }
        flags.putAll(differing());
        return SettingValues.of(flags, node.process().environment(), file);
    }

    /** Returns a further line for the result if the command has settings that no reload changes. */
    String remark() {
        List<String> keys = differing().isEmpty()
                ? List.of()
                : node.settingsWith(differing()).needRestart(node.settingsWith(Map.of()));
        return keys.isEmpty()
                ? ""
                : "\n" + Phrases.and(keys.stream().map(key -> "--" + key).toList())
                        + " can change only with a restart";
    }

    /** Returns the command's flags that the node lacks, except the one that has led to it. */
    private Map<Setting, String> differing() {
        Map<Setting, String> flags = new HashMap<>(command.flags());
        flags.entrySet().removeAll(node.flags().entrySet());
        flags.remove(Setting.DATA);
        return flags;
    }
}
