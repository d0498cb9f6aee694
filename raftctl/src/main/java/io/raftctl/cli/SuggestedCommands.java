package io.raftctl.cli;

import io.raftd.text.Step;
import io.raftd.text.TypedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds the user's connection options to the commands that raftctl suggests, for example in an error
 * message. If the user copies a suggested command, it then reaches the same cluster as the user's
 * original command.
 *
 * @param root the top-level command, in which the suggested verbs are looked up
 * @param endpoints the value of {@code --endpoints}, or null if it was not given
 * @param options the words of {@code --context} and the TLS and login options, as typed
 */
public record SuggestedCommands(Verb root, @Nullable String endpoints, List<String> options) {
    public static SuggestedCommands of(Globals globals) {
        // The endpoints are not parsed. Parsing could fail, and this code runs while another error
        // is being reported.
        String typed = globals.connection().endpointsOption();
        List<String> options = new ArrayList<>(globals.connection().contexts().typedWords());
        options.addAll(globals.connection().tls().typedWords());
        options.addAll(globals.connection().login().typedWords());
        return new SuggestedCommands(
                globals.runner().root(),
                typed == null ? null : String.join(",", TypedText.items(typed)),
                options);
    }

    public List<Step> address(List<Step> steps) {
        return steps.stream().map(this::address).toList();
    }

    /**
     * Adds the connection options if the step's command contacts a cluster. A command that starts
     * with {@code -e} keeps its endpoints.
     */
    public Step address(Step step) {
        List<String> words = step.arguments();
        List<String> target = endpoints == null ? List.of() : List.of("-e", endpoints);
        if (words.size() > 2 && words.getFirst().equals("-e")) {
            target = words.subList(0, 2);
            words = words.subList(2, words.size());
        }
        // A user who lacks a role is told how an admin, who is somebody else, can grant it.
        boolean forAdmin = Collections.indexOfSubList(words, List.of("user", "grant-role")) == 0;
        int login = forAdmin ? options.indexOf("--user") : -1;
        return !(target.isEmpty() && options.isEmpty()) && needsOptions(words)
                ? step.command(target, login < 0 ? options : options.subList(0, login), words)
                : step;
    }

    /** Returns whether a command contacts a cluster, and lacks the options for that. */
    private boolean needsOptions(List<String> command) {
        int end = command.indexOf("--");
        List<String> words = end < 0 ? command : command.subList(0, end);
        Verb verb = root.named(words);
        return verb.effect().contactsCluster()
                && !verb.isSuggestedAsTyped()
                && words.stream()
                        .noneMatch(word -> word.equals("--help") || verb.syntax.isOffline(word));
    }
}
