package io.raftctl.access.context;

import io.raftctl.cli.ConnectionOptions;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.ShellWord;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code raftctl context add}: saves the connection options of its command line under a name. */
final class ContextAddCommand extends Verb {
    private final Value<String> name =
            syntax.text("NAME", "name of the new context").required();
    private final Flag production = syntax.flag(
            "--production",
            "require typing the context's name to confirm a dangerous" + " command");
    private final Flag force = syntax.flag("--force", """
            replace an existing context; replacing a production context requires confirmation
            """);

    ContextAddCommand() {
        super(Effect.ADJUSTS_LOCAL, """
                Save the addresses and credentials of a cluster under a name
                Saves --endpoints, which is required, and the options --tls, --cacert, --cert,
                --key, --user and --password-file. Ignores environment variables, and contacts no
                node.
                $ raftctl context add test -e 10.0.1.1:7001
                $ raftctl context add prod -e db1:7001,db2:7001 --tls pki/admin --production
                """);
    }

    @Override
    protected void run() {
        ContextFile file = ContextEdit.open(globals());
        Map<String, Object> settings = settings();
        ClusterContext old = file.names().contains(name.get()) ? file.get(name.get()) : null;
        if (old != null && old.production() && added(file, settings) != null) {
            ContextEdit.confirm(globals(), old, "Replace");
        }
        String result = old == null
                ? "Added the context " + name.get() + " to " + file.path()
                : "Replaced the context " + name.get() + " in " + file.path();
        boolean unchanged = !ContextEdit.apply(file, now -> added(now, settings));
        if (!unchanged) {
            globals().invocation().changed();
        }
        print(
                unchanged ? "unchanged" : result,
                json -> json.put("name", name.get())
                        .put("file", file.path().toString())
                        .put("unchanged", unchanged));
        if (old != null && old.production() && !production.isSet()) {
            globals()
                    .warn("warning: " + name.get()
                            + " is no longer marked as production; add --production"
                            + " to mark it again");
        }
        if (!file.current().equals(name.get())) {
            globals().say("  next: raftctl context use " + ShellWord.of(name.get()));
        }
    }

    private @Nullable String added(ContextFile file, Map<String, Object> settings) {
        if (file.defines(name.get(), settings)) {
            return null;
        }
        if (file.names().contains(name.get()) && !force.isSet()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the context " + name.get() + " already exists with different settings")
                    .withNext("add --force to replace it, or choose another name");
        }
        return file.withContext(name.get(), settings);
    }

    private Map<String, Object> settings() {
        ConnectionOptions connection = globals().connection();
        if (!connection.hasEndpoints()) {
            throw Failure.usage("a context needs the addresses of its cluster")
                    .withNext("add --endpoints HOST:PORT,...");
        }
        if (connection.hasCluster()) {
            throw Failure.usage("a context cannot store --cluster")
                    .withNext("pass it to each command instead, or set RAFTCTL_CLUSTER");
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put(
                "endpoints",
                connection.endpoints().stream().map(Endpoint::withScheme).toList());
        settings.putAll(connection.tls().asSettings());
        settings.putAll(connection.login().asSettings());
        if (production.isSet()) {
            settings.put("production", true);
        }
        return settings;
    }
}
