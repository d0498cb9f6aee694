package io.raftctl.cli.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Globals;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.protocol.Endpoint;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Builds the environment variables for a user's command that raftctl runs as a child process. The
 * command inherits the environment in which the user started raftctl.
 */
final class CallerEnvironment {
    /**
     * The prefix of the variables in which raftctl's launcher script saves the user's original
     * environment. The environment is encoded in Base64 and split across variables that are
     * numbered from 1.
     */
    private static final String SAVED = "RAFTCTL_ENVIRON_";

    private CallerEnvironment() {}

    /**
     * Returns the user's variables, plus variables that identify the cluster that this raftctl
     * process uses. If the command calls raftctl, that call then reaches the same cluster.
     */
    static Map<String, String> of(Globals globals) {
        Map<String, String> variables = restore(globals.console().environment());
        ClusterContext context = globals.connection().context();
        if (context != null && context.name() != null) {
            variables.put("RAFTCTL_CONTEXT", context.name());
        } else if (!globals.connection().contexts().typedWords().isEmpty()) {
            variables.put("RAFTCTL_CONTEXT", ContextFile.NONE);
        }
        if (globals.connection().hasEndpoints()
                || globals.connection().contexts().isExplicit()) {
            variables.put(
                    "RAFTCTL_ENDPOINTS",
                    String.join(
                            ",",
                            globals.connection().endpoints().stream()
                                    .map(Endpoint::toString)
                                    .toList()));
        }
        UUID cluster = globals.connection().cluster();
        if (cluster != null) {
            variables.put("RAFTCTL_CLUSTER", cluster.toString());
        }
        globals.connection().tls().export(variables);
        globals.connection().login().export(variables);
        return variables;
    }

    private static Map<String, String> restore(Map<String, String> own) {
        if (!own.containsKey(SAVED + 1)) {
            return new HashMap<>(own);
        }
        StringBuilder saved = new StringBuilder();
        for (int part = 1; own.containsKey(SAVED + part); part++) {
            saved.append(own.get(SAVED + part));
        }
        Map<String, String> variables = new HashMap<>();
        for (String entry :
                new String(Base64.getDecoder().decode(saved.toString()), UTF_8).split("\0", -1)) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                variables.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return variables;
    }

    /**
     * Sets the builder's environment to these variables. A variable that already has the right
     * value is left untouched, because setting it again would corrupt bytes that are not valid
     * UTF-8.
     */
    static void apply(Map<String, String> variables, ProcessBuilder builder) {
        Map<String, String> target = builder.environment();
        target.keySet().retainAll(variables.keySet());
        variables.forEach((name, value) -> {
            if (!value.equals(target.get(name))) {
                target.put(name, value);
            }
        });
    }
}
