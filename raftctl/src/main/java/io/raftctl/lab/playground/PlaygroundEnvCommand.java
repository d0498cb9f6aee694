package io.raftctl.lab.playground;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftd.text.ShellWord;

/** {@code raftctl playground env} prints a shell command that points raftctl at a local cluster. */
final class PlaygroundEnvCommand extends Verb {
    private final DirectoryOption directory;

    PlaygroundEnvCommand(DirectoryOption directory) {
        super(Effect.READS_LOCAL, """
                Print the endpoints for your shell
                Prints a command that sets RAFTCTL_ENDPOINTS to the playground's nodes. If the
                playground uses TLS, the printed command also sets RAFTCTL_TLS. If you have a
                certificate configured but the playground does not use TLS, the command sets
                RAFTCTL_TLS to 'off'.
                $ raftctl playground env
                $ eval "$(raftctl playground env)"
                """);
        this.directory = directory;
    }

    @Override
    protected void run() {
        String endpoints = directory.open().endpoints();
        String tls = UpOptions.tlsOption(globals(), directory.open());
        print(
                "export RAFTCTL_ENDPOINTS=" + endpoints
                        + (tls == null ? "" : " RAFTCTL_TLS=" + ShellWord.of(tls)),
                json -> json.put("endpoints", endpoints).put("tls", tls));
    }
}
