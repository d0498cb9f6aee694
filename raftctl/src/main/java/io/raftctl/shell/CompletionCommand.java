package io.raftctl.shell;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;

/**
 * Implements {@code raftctl completion}, which prints the bundled completion script for bash, zsh
 * or fish.
 */
public final class CompletionCommand extends Verb {
    private final Value<String> shell =
            syntax.text("SHELL", "bash, zsh or fish").required();

    public CompletionCommand() {
        super(Effect.READS_LOCAL, """
                Print the completion script for your shell
                The script completes commands, options and values. To complete a member's id, the
                script asks the cluster.
                $ raftctl completion bash
                $ eval "$(raftctl completion bash)"      in ~/.bashrc
                $ eval "$(raftctl completion zsh)"       in ~/.zshrc, after compinit
                $ raftctl completion fish | source       in ~/.config/fish/config.fish
                """);
    }

    @Override
    protected void run() {
        globals()
                .output()
                .write(script(
                        switch (shell.get().toLowerCase(Locale.ROOT)) {
                            case "bash" -> "raftctl.bash";
                            case "zsh" -> "_raftctl";
                            case "fish" -> "raftctl.fish";
                            default ->
                                throw Failure.usage(
                                                "no completion script for '" + shell.get() + "'")
                                        .withNext("use bash, zsh or fish");
                        }));
        globals().output().flush();
    }

    private static byte[] script(String name) {
        try (InputStream in = CompletionCommand.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is not in this build");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
