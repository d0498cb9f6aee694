package io.raftctl.context;

import io.raftctl.cli.ConnectionOptions;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.ShellWord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** {@code raftctl context add}: saves the connection options of its command line under a name. */
final class ContextAddCommand extends Verb implements Callable<Integer> {
    private String name = "";
    private boolean production;
    private boolean force;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Save the addresses and credentials of a cluster under a name",
                "Saves --endpoints, which is required, and the options --tls, --cacert, --cert,"
                        + " --key, --user and --password-file. Ignores environment variables, and"
                        + " contacts no node.");
        syntax.parameter("NAME")
                .about("name of the new context")
                .takes(String.class, value -> name = value);
        syntax.option("--production")
                .about("ask for the context's name before a dangerous verb")
                .flag(on -> production = on);
        syntax.option("--force")
                .about("replace a context of that name; asks if it is marked as production")
                .flag(on -> force = on);
        syntax.examples(
                "raftctl context add test -e 10.0.1.1:7001",
                "raftctl context add prod -e db1:7001,db2:7001 --tls pki/admin --production");
    }

    @Override
    public Integer call() {
        ContextFile file = ContextEdit.open(globals());
        Map<String, Object> settings = settings();
        ClusterContext old = file.names().contains(name) ? file.get(name) : null;
        if (old != null && old.production() && added(file, settings) != null) {
            ContextEdit.confirm(globals(), old, "Replace");
        }
        String result = old == null
                ? "Added the context " + name + " to " + file.path()
                : "Replaced the context " + name + " in " + file.path();
        boolean unchanged = !ContextEdit.apply(file, now -> added(now, settings));
        if (!unchanged) {
            globals().invocation().changed();
        }
        globals()
                .output()
                .print(
                        unchanged ? "unchanged" : result,
                        json -> json.put("name", name)
                                .put("file", file.path().toString())
                                .put("unchanged", unchanged));
        if (old != null && old.production() && !production) {
            globals()
                    .warn("warning: " + name
                            + " is no longer marked as production; --production keeps that");
        }
        if (!file.current().equals(name)) {
            globals().say("  next: raftctl context use " + ShellWord.of(name));
        }
        return 0;
    }

    private @Nullable String added(ContextFile file, Map<String, Object> settings) {
        if (file.defines(name, settings)) {
            return null;
        }
        if (file.names().contains(name) && !force) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the context " + name + " exists, with other settings")
                    .withNext("add --force to replace it, or choose another name");
        }
        return file.withContext(name, settings);
    }

    private Map<String, Object> settings() {
        ConnectionOptions connection = globals().connection();
        if (!connection.hasEndpoints()) {
            throw Failure.usage("a context needs the addresses of its cluster")
                    .withNext("add --endpoints HOST:PORT,...");
        }
        if (connection.hasCluster()) {
            throw Failure.usage("a context cannot hold --cluster")
                    .withNext("give it to each command instead, or set RAFTCTL_CLUSTER");
        }
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put(
                "endpoints",
                connection.endpoints().stream().map(Endpoint::withScheme).toList());
        settings.putAll(connection.tls().asSettings());
        settings.putAll(connection.login().asSettings());
        if (production) {
            settings.put("production", true);
        }
        return settings;
    }
}
