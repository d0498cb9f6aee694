package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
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
    private final Syntax redefined = new Syntax();
    private final Option<String> endpoints =
            redefined.text("--endpoints HOST:PORT,...", "etcd's client addresses or URLs");
    private final Option<Path> ca =
            redefined.path("--cacert FILE", "etcd's CA certificate; turns on TLS for etcd");
    private final Option<Path> certificate =
            redefined.path("--cert FILE", "your certificate for etcd");
    private final Option<Path> key = redefined.path("--key FILE", "your private key for etcd");
    private final Option<String> user =
            redefined.text("--user NAME", "etcd user; set the password in ETCDCTL_PASSWORD");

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
        redefined.redefineIn(spec);
    }

    boolean isGiven() {
        return Stream.of(endpoints.get(), ca.get(), certificate.get(), key.get(), user.get())
                .anyMatch(Objects::nonNull);
    }

    EtcdConnection connect(Globals globals) {
        return new EtcdConnection(reach(globals), login(globals.console().environment()));
    }

    private ClientOptions reach(Globals globals) {
        if (endpoints.get() == null) {
            throw Failure.usage("etcd's address is missing")
                    .withNext(Step.run(verb, "etcd", "--endpoints", "HOST:2379"));
        }
        if (ca.get() == null && (key.get() != null || Endpoint.mentionsHttps(endpoints.get()))) {
            throw Failure.usage("a TLS connection to etcd requires etcd's CA certificate")
                    .withNext("add --cacert FILE");
        }
        TlsFiles files = TlsFiles.of(null, ca.get(), certificate.get(), key.get());
        return new ClientOptions(
                Endpoint.parseList(endpoints.get()),
                globals.timeout(TIMEOUT),
                globals.dialTimeout(),
                files == null ? null : TlsOptions.load(files),
                null,
                globals.connection().tls().isOff()
                        || TypedText.items(endpoints.get()).stream()
                                .allMatch(item ->
                                        item.toLowerCase(Locale.ROOT).startsWith("http://")));
    }

    /** Returns the request that logs the user in, or null if no user was given. */
    private @Nullable AuthenticateRequest login(Map<String, String> environment) {
        if (user.get() == null) {
            return null;
        }
        if (user.get().contains(":")) {
            throw Failure.usage("--user must not include a password, because other users"
                            + " can see command lines")
                    .withNext("export ETCDCTL_PASSWORD=PASSWORD, and use --user NAME");
        }
        String password = environment.get("ETCDCTL_PASSWORD");
        if (password == null) {
            throw Failure.usage("the password of etcd's user '" + user.get() + "' is missing")
                    .withNext("export ETCDCTL_PASSWORD=PASSWORD");
        }
        return AuthenticateRequest.newBuilder()
                .setName(user.get())
                .setPassword(password)
                .build();
    }
}
