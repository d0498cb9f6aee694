package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.files.FileKind;
import io.raftd.files.FileProblem;
import io.raftd.storage.file.DirectoryLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks that the files which a node is told to write destroy nothing. */
public final class OutputPaths {
    private static final List<Setting> SETTINGS =
            List.of(Setting.LOG_FILE, Setting.PID_FILE, Setting.READY_FILE, Setting.ENDPOINTS_FILE);

    /** The start of a pid, ready or endpoints file, or what a power loss leaves of one. */
    private static final Pattern OWN_TEXT =
            Pattern.compile("(?s)\\x00*|\\d{1,9}\n?|raftd ready .*|# raftd writes .*");

    private OutputPaths() {}

    /** Throws ExitException for a path that has another use, or that cannot take text. */
    public static void check(SettingValues options, @Nullable Path configFile) {
        Map<Path, String> uses = new HashMap<>();
        for (Setting setting : SETTINGS) {
            Path path = DaemonConfig.path(options, setting);
            if (path == null) {
                continue;
            }
            String problem;
            try {
                if (configFile != null) {
                    uses.put(real(configFile), "--config");
                }
                problem = switch (FileKind.of(path)) {
                    case STREAM -> null;
                    case PIPE -> setting == Setting.LOG_FILE ? null : "is a named pipe";
                    case OTHER -> "is not a regular file";
                    case CLOSED ->
                        "is not open for writing; raftd start passes on only the file descriptors"
                                + " that appear in its arguments";
                    case ABSENT, REGULAR ->
                        setting != Setting.LOG_FILE && linksToOtherText(path)
                                ? "is a link to a file whose content would be overwritten"
                                : collision(
                                        setting,
                                        real(path),
                                        real(DaemonConfig.data(options)),
                                        uses);
                };
            } catch (IOException e) {
                problem = "cannot be used: " + FileProblem.reason(e);
            }
            if (problem != null) {
                throw ExitException.usage(
                        setting.flag() + " " + path + " " + problem,
                        "set " + setting.flag() + " to a file that is used for nothing else");
            }
        }
    }

    private static @Nullable String collision(
            Setting setting, Path file, Path data, Map<Path, String> uses) {
        if (file.startsWith(data)
                && DirectoryLayout.isData(data.relativize(file).getName(0).toString())) {
            return "could overwrite the node's data files";
        }
        String other = uses.put(file, setting.flag());
        return other == null ? null : "is also used for " + other;
    }

    private static boolean linksToOtherText(Path path) throws IOException {
        if (!Files.isSymbolicLink(path) || !Files.exists(path)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            return !OWN_TEXT.matcher(new String(in.readNBytes(64), StandardCharsets.ISO_8859_1))
                    .matches();
        }
    }

    private static Path real(Path path) throws IOException {
        return path.toFile().getCanonicalFile().toPath();
    }
}
