package io.raftctl.access.context;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Option;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.Endpoint;
import io.raftd.tls.TlsFiles;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl context show}: prints the connection settings that a command would use, and says
 * where the cluster's addresses come from.
 */
final class ContextShowCommand extends Verb {
    private final Option<String> name =
            syntax.text("CONTEXT", "the context to show instead of the current one");

    ContextShowCommand() {
        super(Effect.READS_LOCAL, """
                Show which cluster your commands will use
                Shows the connection settings that result from your options, environment variables
                and configuration files. Does not contact any node.
                $ raftctl context show
                $ raftctl context show prod -o json
                """);
    }

    @Override
    protected void run() {
        if (name.get() != null) {
            globals().connection().contexts().choose(name.get());
        }
        ClusterContext context = globals().connection().context();
        TlsFiles tls = globals().connection().tls().files();
        print(new Choice(
                context == null ? null : context.name(),
                globals().connection().endpoints().stream()
                        .map(Endpoint::toString)
                        .toList(),
                source(),
                tls == null ? null : Objects.toString(tls.certificate(), null),
                globals().connection().login().name(),
                context == null ? null : context.color(),
                globals().connection().production() != null));
    }

    private String source() {
        ClusterContext source = globals().connection().endpointsSource();
        if (source != null) {
            return source.file().toString();
        }
        return globals().connection().hasEndpoints()
                ? "--endpoints"
                : globals().connection().hasAddresses() ? "RAFTCTL_ENDPOINTS" : "default";
    }

    private record Row(String field, @Nullable String value) {}

    private record Choice(
            @Nullable String name,
            List<String> endpoints,
            String source,
            @Nullable String certificate,
            @Nullable String user,
            @Nullable String color,
            boolean production)
            implements Document {
        @Override
        public void text(TextPage page) {
            page.table(
                    List.of(Column.of("FIELD", Row::field), Column.of("VALUE", Row::value)),
                    List.of(
                            new Row("name", name),
                            new Row("endpoints", String.join(",", endpoints)),
                            new Row("source", source),
                            new Row("certificate", certificate),
                            new Row("user", user),
                            new Row("color", color),
                            new Row("production", production ? "yes" : "no")));
        }

        @Override
        public void json(Json json) {
            json.put("name", name)
                    .strings("endpoints", endpoints)
                    .put("source", source)
                    .put("certificate", certificate)
                    .put("user", user)
                    .put("color", color)
                    .put("production", production);
        }
    }
}
