package io.raftctl.keys.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Globals;
import io.raftctl.cli.process.ChildCommand;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Wraps the command of {@code raftctl kv watch --resume} in a small shell script, which saves the
 * watch's place when the command succeeds. The place is the position from which a restarted watch
 * continues. raftctl writes the new place to a temporary file in advance, and the script renames
 * that file.
 *
 * <p>raftctl cannot safely do the rename itself. If raftctl were killed between the command's exit
 * and the rename, a restarted watch would run the command again. The shell keeps running even if
 * raftctl is killed. It passes the command's arguments on without interpreting them.
 */
record PlaceKeeper(Globals globals, ResumeFile file) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * The shell's own stderr is muted, because the shell would print a message when a signal ends
     * the command.
     */
    private static final String SCRIPT = "trap : INT TERM HUP USR1 USR2; exec 3>&2 2>/dev/null;"
            + " (exec <\"$3\"; shift 3; exec LAUNCH \"$@\" 2>&3 3>&-) || exit;"
            + " trap '' INT TERM HUP USR1 USR2; command -p mv -f \"$1\" \"$2\" 2>&3";

    /**
     * Returns a shell command that runs the user's command and then saves the place. {@code words}
     * and {@code environment} are the command line and the environment of the user's command.
     */
    ChildCommand around(List<String> words, Map<String, String> environment) {
        // sh drops variables with unusual names, such as the exported functions of bash. Each such
        // variable is therefore passed inside a variable with a plain name, and "env" restores it.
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

    /**
     * Waits until the shell of the previous watch has exited. If that watch was killed, its shell
     * may still be running and may still save a place.
     */
    void awaitFormer() {
        if (Files.exists(file.next()) && isRunning()) {
            globals.say("Waiting for the previous watch's command to exit");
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
     * Returns a shell statement that does nothing. The statement is visible in the process list,
     * where it identifies the shells that use this resume file.
     */
    private String marker() {
        return ": " + UUID.nameUUIDFromBytes(file.path().toString().getBytes(UTF_8)) + "; ";
    }
}
