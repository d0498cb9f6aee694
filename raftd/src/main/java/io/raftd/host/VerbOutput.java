package io.raftd.host;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.raftd.config.SettingValues;
import io.raftd.logging.SystemdJournal;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * What a verb of raftd prints on standard output: a text, or one JSON object that also describes
 * the node. The verb notes here what it finds and does, so that a failure can report that too.
 */
public final class VerbOutput {
    private final boolean json;
    private Node node = Node.UNKNOWN;
    private boolean changed;
    private boolean printed;

    private record Node(
            String state,
            @Nullable RunState noted,
            @Nullable Long pid,
            @Nullable List<String> needsRestart) {
        static final Node STOPPED = new Node("stopped", null, null, List.of());
        static final Node UNKNOWN = new Node("unknown", null, null, null);
    }

    public VerbOutput(boolean json) {
        this.json = json;
    }

    /** Notes that no node runs. */
    public void foundNone() {
        node = Node.STOPPED;
    }

    /** Notes who holds the directory. {@code wanted} has the settings that the node should have. */
    void found(DirectoryHolder holder, @Nullable SettingValues wanted) {
        RunState noted = holder.state();
        LocalProcess process = holder.process();
        node = noted == null || process == null || process.isFrozen()
                ? Node.UNKNOWN
                : new Node(
                        noted.phase().name().toLowerCase(Locale.ROOT),
                        noted,
                        process.pid(),
                        wanted == null ? null : holder.needsRestart(wanted));
    }

    /** Notes that the verb has stopped a node, or changed its settings. */
    void changed() {
        changed = true;
    }

    /** Prints that this process has become the node. */
    public void ready(RunState own, String line) {
        changed = true;
        node = new Node("ready", own, ProcessHandle.current().pid(), List.of());
        print(0, line);
    }

    /** Prints the verb's result. */
    public void print(int exit, String text) {
        printed = true;
        String lines = json
                ? toJson(exit, text) + "\n"
                : text.lines()
                        .map(line -> TerminalText.escape(line) + "\n")
                        .collect(Collectors.joining());
        System.out.print(SystemdJournal.STDOUT.mark(Level.INFO, lines));
    }

    /** Prints the JSON for a failure, whose text belongs on standard error. */
    public void failed(int exit, String text) {
        if (json && !printed) {
            print(exit, text);
        }
    }

    /** Warns if the node runs with other settings than it should have. */
    void warnOfRestart() {
        if (!json && node.needsRestart != null && !node.needsRestart.isEmpty()) {
            Advice advice = Advice.of(
                    "the node needs a restart to apply the changes to "
                            + Phrases.and(node.needsRestart),
                    "run raftd restart with the new settings, or restart the service");
            System.err.println("raftd: warning: " + advice.text());
        }
    }

    private JsonObject toJson(int exit, String text) {
        JsonArray settings = null;
        if (node.needsRestart != null) {
            settings = new JsonArray();
            node.needsRestart.forEach(settings::add);
        }
        JsonObject object = new JsonObject();
        object.addProperty("schema", 1);
        object.addProperty("changed", changed);
        object.addProperty("state", node.state);
        object.addProperty("id", node.noted == null ? null : node.noted.id());
        object.addProperty("address", node.noted == null ? null : node.noted.address());
        object.addProperty("pid", node.pid);
        object.add("needsRestart", settings);
        object.addProperty("message", text);
        object.addProperty("exitCode", exit);
        return object;
    }
}
