package io.raftctl.context;

import io.raftctl.cli.ConnectionOptions;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ContextFile;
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

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Save the addresses and credentials of a cluster under a name",
                "Saves --endpoints, which is required, and the options --tls, --cacert, --cert,"
                        + " --key, --user and --password-file. Ignores environment variables, and"
                        + " contacts no node. To change or remove a context, edit the file.");
        syntax.parameter("NAME")
                .about("name of the new context")
                .takes(String.class, value -> name = value);
        syntax.option("--production")
                .about("ask for the context's name before a dangerous verb")
                .flag(on -> production = on);
        syntax.examples(
                "raftctl context add test -e 10.0.1.1:7001",
                "raftctl context add prod -e db1:7001,db2:7001 --tls pki/admin --production");
    }

    @Override
    public Integer call() {
        if (globals().invocation().isNested()) {
            throw Failure.usage("a shell keeps the contexts that it started with")
                    .withNext("run this command outside the shell");
        }
        ContextFile file = globals().connection().contexts().file();
        Map<String, Object> settings = settings();
        boolean unchanged = !ContextEdit.apply(file, now -> added(now, settings));
        if (!unchanged) {
            globals().invocation().changed();
        }
        globals()
                .output()
                .print(
                        unchanged
                                ? "unchanged"
                                : "Added the context " + name + " to " + file.path(),
                        json -> json.put("name", name)
                                .put("file", file.path().toString())
                                .put("unchanged", unchanged));
        if (!file.current().equals(name)) {
            globals().say("  next: raftctl context use " + ShellWord.of(name));
        }
        return 0;
    }

    private @Nullable String added(ContextFile file, Map<String, Object> settings) {
        if (file.defines(name, settings)) {
            return null;
        }
        if (file.names().contains(name)) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the context " + name + " exists, with other settings")
                    .withNext("choose another name, or edit " + file.path());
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
        settings.put("endpoints", connection.endpoints());
        settings.putAll(connection.tls().asSettings());
        settings.putAll(connection.login().asSettings());
        if (production) {
            settings.put("production", true);
        }
        return settings;
    }
}
