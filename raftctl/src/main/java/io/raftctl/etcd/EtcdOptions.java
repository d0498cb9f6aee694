package io.raftctl.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TlsOptions;
import io.raftd.client.ClientOptions;
import io.raftd.etcd.wire.AuthenticateRequest;
import io.raftd.protocol.Endpoint;
import io.raftd.text.Step;
import io.raftd.text.TypedText;
import io.raftd.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ScopeType;

/**
 * The command-line options that tell an import or an export how to connect to etcd. The options
 * have the same names as in etcdctl.
 */
final class EtcdOptions {
    /** The default time for one request, to etcd or to raftd. */
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final String verb;
    private @Nullable String endpoints;
    private @Nullable Path ca;
    private @Nullable Path certificate;
    private @Nullable Path key;
    private @Nullable String user;

    EtcdOptions(String verb) {
        this.verb = verb;
    }

    /**
     * Redefines the global options {@code --endpoints}, {@code --cacert}, {@code --cert},
     * {@code --key} and {@code --user} so that they apply to etcd. Adds {@code raftdOption}, which
     * takes the addresses of raftd's nodes.
     */
    void adapt(CommandSpec spec, String raftdOption) {
        spec.addOption(spec.findOption("--endpoints").toBuilder()
                .names(raftdOption)
                .inherited(false)
                .scopeType(ScopeType.LOCAL)
                .description("raftd's nodes (default: RAFTCTL_ENDPOINTS or the context)")
                .build());
        Syntax.redefine(spec, "--endpoints")
                .label("HOST:PORT,...")
                .about("etcd's client addresses or URLs")
                .takes(String.class, list -> endpoints = list);
        Syntax.redefine(spec, "--cacert")
                .label("FILE")
                .about("etcd's CA; turns on TLS for etcd")
                .takes(Path.class, file -> ca = file);
        Syntax.redefine(spec, "--cert")
                .label("FILE")
                .about("your certificate for etcd")
                .takes(Path.class, file -> certificate = file);
        Syntax.redefine(spec, "--key")
                .label("FILE")
                .about("your private key for etcd")
                .takes(Path.class, file -> key = file);
        Syntax.redefine(spec, "--user")
                .label("NAME")
                .about("etcd's user; the password is in ETCDCTL_PASSWORD")
                .takes(String.class, name -> user = name);
    }

    boolean isGiven() {
        return Stream.of(endpoints, ca, certificate, key, user).anyMatch(Objects::nonNull);
    }

    EtcdConnection connect(Globals globals) {
        return new EtcdConnection(reach(globals), login(globals.console().environment()));
    }

    private ClientOptions reach(Globals globals) {
        if (endpoints == null) {
            throw Failure.usage("etcd's address is missing")
                    .withNext(Step.run(verb, "etcd", "--endpoints", "HOST:2379"));
        }
        if (ca == null && (key != null || Endpoint.mentionsHttps(endpoints))) {
            throw Failure.usage("a TLS connection to etcd needs etcd's CA")
                    .withNext("add --cacert FILE");
        }
        TlsFiles files = TlsFiles.of(null, ca, certificate, key);
        return new ClientOptions(
                Endpoint.parseList(endpoints),
                globals.timeout(TIMEOUT),
                globals.connection().dialTimeout(),
                files == null ? null : TlsOptions.load(files),
                null,
                globals.connection().tls().isOff()
                        || TypedText.items(endpoints).stream()
                                .allMatch(item ->
                                        item.toLowerCase(Locale.ROOT).startsWith("http://")));
    }

    /** Returns the request that logs the user in, or null if no user was given. */
    private @Nullable AuthenticateRequest login(Map<String, String> environment) {
        if (user == null) {
            return null;
        }
        if (user.contains(":")) {
            throw Failure.usage("--user takes no password, because other users can see arguments")
                    .withNext("export ETCDCTL_PASSWORD=PASSWORD, and use --user NAME");
        }
        String password = environment.get("ETCDCTL_PASSWORD");
        if (password == null) {
            throw Failure.usage("the password of etcd's user '" + user + "' is missing")
                    .withNext("export ETCDCTL_PASSWORD=PASSWORD");
        }
        return AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
    }
}
