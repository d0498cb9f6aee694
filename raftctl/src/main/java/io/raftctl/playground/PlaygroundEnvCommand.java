package io.raftctl.playground;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.text.ShellWord;

import java.util.concurrent.Callable;

/** {@code raftctl playground env} prints a shell command that points raftctl at a local cluster. */
final class PlaygroundEnvCommand extends Verb implements Callable<Integer> {
    private final DirectoryOption directory;

    PlaygroundEnvCommand(DirectoryOption directory) {
        this.directory = directory;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Print the endpoints for your shell",
                "Prints a command that sets RAFTCTL_ENDPOINTS to the playground's nodes. If"
                        + " the playground uses TLS, the printed command also sets"
                        + " RAFTCTL_TLS. If you have a certificate configured but the"
                        + " playground does not use TLS, the command sets"
                        + " RAFTCTL_TLS to 'off'.");
        syntax.examples("raftctl playground env", "eval \"$(raftctl playground env)\"");
    }

    @Override
    public Integer call() {
        String endpoints = directory.open().endpoints();
        String tls = UpOptions.tlsOption(globals(), directory.open());
        globals()
                .output()
                .print(
                        "export RAFTCTL_ENDPOINTS=" + endpoints
                                + (tls == null ? "" : " RAFTCTL_TLS=" + ShellWord.of(tls)),
                        json -> json.put("endpoints", endpoints).put("tls", tls));
        return 0;
    }
}
