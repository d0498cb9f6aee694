package io.raftctl.keys.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.process.Host;
import io.raftd.client.api.Bytes;
import java.io.File;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A process that holds a lock or waits for it. Each such process has a key in the lock's queue, and
 * raftctl stores this record as the key's value. Clients other than raftctl may store any value
 * there, so every field can be null.
 *
 * @param command the program's name. Its arguments are left out, because they may hold secrets.
 * @param sinceMs when the process acquired the lock or began to wait for it, by the process's own
 *     clock
 */
public record LockOwner(
        @Nullable String user,
        @Nullable String host,
        @Nullable Long pid,
        @Nullable String command,
        @Nullable Long sinceMs) {
    private static final int MAX_LENGTH = 256;

    static LockOwner self(String program, long nowMs) {

        return new LockOwner(
                System.getProperty("user.name"),
                Host.LOCAL.name(),
                ProcessHandle.current().pid(),
                new File(program).getName(),
                nowMs);
    }

    /**
     * Parses a key's value. If another kind of client wrote the value, the value's text becomes the
     * {@code command} field.
     */
    static LockOwner of(Bytes value) {
        try {
            return read(JsonFields.of(new String(value.toByteArray(), UTF_8)));
        } catch (IllegalArgumentException foreign) {
            byte[] start = Arrays.copyOf(value.toByteArray(), Math.min(MAX_LENGTH, value.size()));
            return new LockOwner(
                    null,
                    null,
                    null,
                    start.length == 0 ? null : Text.start(Text.printable(start)),
                    null);
        }
    }

    static LockOwner read(JsonFields json) {
        return new LockOwner(
                json.stringOrNull("user"),
                json.stringOrNull("host"),
                json.numberOrNull("pid"),
                json.stringOrNull("command"),
                json.isNull("since") ? null : json.timeMs("since"));
    }

    void write(Json json) {
        json.put("user", user)
                .put("host", host)
                .put("pid", pid)
                .put("command", command)
                .time("since", sinceMs);
    }

    Bytes value() {
        return Bytes.of(Json.object(this::write));
    }

    /** Describes the process for use in a message, such as "backup on db1 (pid 412)". */
    public String name() {
        return host == null
                ? "another client" + (command == null ? "" : " (" + command + ")")
                : command + " on " + host + " (pid " + pid + ")";
    }

    @Nullable
    String time() {
        return sinceMs == null ? null : Text.clock(sinceMs, System.currentTimeMillis());
    }

    String nameAndTime() {
        return name() + (sinceMs == null ? "" : " since " + time());
    }
}
