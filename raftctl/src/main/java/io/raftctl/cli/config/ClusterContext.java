package io.raftctl.cli.config;

import io.raftd.protocol.Endpoint;
import io.raftd.text.InvalidInputException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says how to reach one cluster.
 *
 * @param name the name of a user's context, or null for the cluster of a node on this machine
 * @param file the file that the settings come from
 * @param tls the settings {@code tls}, {@code cacert}, {@code cert} and {@code key}, as far as they
 *     are given. Each is a full path, except that {@code tls} may be {@code off}.
 * @param color one of {@link #COLORS}, or null
 * @param production whether the user confirms a dangerous command by typing the name
 */
public record ClusterContext(
        @Nullable String name,
        Path file,
        List<String> endpoints,
        Map<String, String> tls,
        @Nullable String color,
        boolean production) {
    /** The colours of a prompt, in the order of their ANSI codes. */
    static final List<String> COLORS = List.of("red", "green", "yellow", "blue", "magenta", "cyan");

    static final List<String> TLS_KEYS = List.of("tls", "cacert", "cert", "key");

    /** Parses the endpoints. Throws InvalidInputException if one is invalid. */
    public List<Endpoint> addresses() {
        try {
            return Endpoint.parseList(String.join(",", endpoints));
        } catch (InvalidInputException e) {
            throw e.at(source());
        }
    }

    /** Returns whether one of these addresses is an endpoint of this context. */
    public boolean listsAny(List<Endpoint> others) {
        return !Collections.disjoint(addresses(), others);
    }

    /** Names the place where the settings can be changed. */
    public String source() {
        return name == null ? file.toString() : "context " + name + " of " + file;
    }

    /** Returns the text in the context's colour. */
    public String paint(String text) {
        return color == null
                ? text
                : "\033[" + (31 + COLORS.indexOf(color)) + "m" + text + "\033[0m";
    }
}
