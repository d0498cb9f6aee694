package io.raftctl.shell;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Implements {@code raftctl completion}, which prints the bundled completion script for bash, zsh
 * or fish.
 */
public final class CompletionCommand extends Verb implements Callable<Integer> {
    private String shell = "";

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Print the completion script for your shell",
                "The script completes verbs, options and values. To complete the id of a"
                        + " member, the script asks the cluster.");
        syntax.parameter("SHELL")
                .about("bash, zsh or fish")
                .takes(String.class, value -> shell = value);
        syntax.examples(
                "raftctl completion bash",
                "eval \"$(raftctl completion bash)\"      in ~/.bashrc",
                "eval \"$(raftctl completion zsh)\"       in ~/.zshrc, after compinit",
                "raftctl completion fish | source       in ~/.config/fish/config.fish");
    }

    @Override
    public Integer call() {
        globals()
                .output()
                .write(script(
                        switch (shell.toLowerCase(Locale.ROOT)) {
                            case "bash" -> "raftctl.bash";
                            case "zsh" -> "_raftctl";
                            case "fish" -> "raftctl.fish";
                            default ->
                                throw Failure.usage("no completion script for '" + shell + "'")
                                        .withNext("use bash, zsh or fish");
                        }));
        globals().output().flush();
        return 0;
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
