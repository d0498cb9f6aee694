package io.raftctl.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Globals;
import io.raftctl.process.ChildCommand;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A small {@code sh} that is the parent of a watch's command, and saves the prepared place when the
 * command succeeds. The place is the position from which a restarted watch continues. raftctl
 * cannot save the place itself: if it were killed just after the command's exit, the command would
 * run again. The shell outlives raftctl, and does not interpret the command's words.
 */
record PlaceKeeper(Globals globals, ResumeFile file) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * The shell's own stderr is muted, because the shell would print a message when a signal ends
     * the command.
     */
    private static final String SCRIPT = "trap : INT TERM HUP; exec 3>&2 2>/dev/null;"
            + " (exec <\"$3\"; shift 3; exec LAUNCH \"$@\" 2>&3 3>&-) || exit;"
            + " trap '' INT TERM HUP; command -p mv -f \"$1\" \"$2\" 2>&3";

    /** Returns a command that runs these words with these variables, and then saves the place. */
    ChildCommand around(List<String> words, Map<String, String> environment) {
        // sh drops variables with unusual names, such as the exported functions of bash.
        Map<String, String> carriers = new TreeMap<>();
        environment.forEach((name, value) -> {
            if (!name.matches("[A-Za-z_]\\w*")) {
                carriers.put("RAFTCTL_PASS_" + carriers.size(), name + "=" + value);
            }
        });
        // "env" would mistake a program with = in its name for a variable, so the program is
        // started through "nice".
        String launch = carriers.isEmpty()
                ? ""
                : "env -u " + String.join(" -u ", carriers.keySet()) + " -- \"$"
                        + String.join("\" \"$", carriers.keySet()) + "\" nice -n 0 --";
        List<String> all = new ArrayList<>(List.of(
                "/bin/sh",
                "-c",
                marker() + SCRIPT.replace("LAUNCH", launch),
                "raftctl",
                file.next().toString(),
                file.path().toString(),
                file.value().toString()));
        all.addAll(words);
        ChildCommand command = new ChildCommand(globals, all, ChildCommand.GRACE);
        command.environment().putAll(carriers);
        return command;
    }

    /** Waits for the shell of a killed watch, which may still save a place. */
    void awaitFormer() {
        if (Files.exists(file.next()) && isRunning()) {
            globals.say("Waiting for the command of the previous watch to end");
            while (isRunning()) {
                globals.pause(POLL_INTERVAL);
            }
        }
    }

    private boolean isRunning() {
        String marker = marker();
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().commandLine().orElse("").contains(marker));
    }

    /**
     * Returns a shell statement that does nothing. In the process list, it identifies the shells
     * that use this resume file.
     */
    private String marker() {
        return ": " + UUID.nameUUIDFromBytes(file.path().toString().getBytes(UTF_8)) + "; ";
    }
}
