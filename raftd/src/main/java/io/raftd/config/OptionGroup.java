package io.raftd.config;

import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The headings under which the help and the man page list raftd's options. */
public enum OptionGroup {
    NODE(
            "The node",
            "id listen data bootstrap join join-only advertise zone autopilot config timeout"),
    SECURITY(
            "Security",
            "tls insecure client-certs token-ttl accept-plain cacert cert key peer-cacert"
                    + " peer-cert peer-key local-tls tls-min-version"),
    ELECTIONS("Elections", "election-timeout heartbeat leader-priority"),
    DISK("Disk", "keep-log keep-log-size history snapshot-log-size snapshot-entries segment-size"),
    LIMITS("Limits", "max-state max-request max-txn-ops"),
    MONITORING("Messages and metrics", "log-level log-format log-file metrics-listen slow-write"),
    SCRIPTS("Scripts", "pid-file ready-file endpoints-file detach pid output"),
    OTHER("Other options", "etcd enable-fault-injection help version");

    private final String heading;
    private final String names;

    OptionGroup(String heading, String names) {
        this.heading = heading;
        this.names = names;
    }

    public String heading() {
        return heading;
    }

    /** Returns the options of this group that a verb shows. */
    public List<OptionSpec> options(CommandSpec verb) {
        return List.of(names.split(" ", -1)).stream()
                .map(verb::findOption)
                .filter(Objects::nonNull)
                .filter(option -> !option.hidden())
                .toList();
    }

    static String render(Help help) {
        StringBuilder text = new StringBuilder();
        for (OptionGroup group : values()) {
            List<OptionSpec> options = group.options(help.commandSpec());
            if (!options.isEmpty()) {
                text.append("\n" + group.heading + ":\n")
                        .append(help.optionListExcludingGroups(options));
            }
        }
        return text.toString();
    }
}
