package io.raftctl.cli.config;

import io.raftd.protocol.Endpoint;
import io.raftd.text.InvalidInputException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A context: the settings that raftctl needs to connect to one cluster. The settings come either
 * from the user's configuration file or from the files of a node on this machine.
 *
 * @param name the name that the user gave the context, or null if the settings come from a node
 * @param file the file that the settings come from
 * @param tls the TLS settings that the file contains. The possible keys are {@code tls},
 *     {@code cacert}, {@code cert} and {@code key}. Each value is an absolute path, except that the
 *     value of {@code tls} may be {@code off}.
 * @param plainIsMeant whether the file asks for connections without TLS, or only lacks TLS
 * @param color one of {@link #COLORS}, or null
 * @param production whether this is a production cluster. If so, the user must confirm a dangerous
 *     command by typing the context's name.
 * @param user the user to log in as, or null
 * @param passwordFile the file with that user's password, or null
 */
public record ClusterContext(
        @Nullable String name,
        Path file,
        List<String> endpoints,
        Map<String, String> tls,
        boolean plainIsMeant,
        @Nullable String color,
        boolean production,
        @Nullable String user,
        @Nullable Path passwordFile) {
    /** The colours in which a prompt can show the context, in the order of their ANSI codes. */
    static final List<String> COLORS = List.of("red", "green", "yellow", "blue", "magenta", "cyan");

    static final List<String> TLS_KEYS = List.of("tls", "cacert", "cert", "key");

    /** Parses the endpoints. Throws InvalidInputException if an endpoint is invalid. */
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
