package io.raftctl.cli;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes verbs (subcommands) and options that users of etcdctl, Consul and kubectl type out of
 * habit. This class either translates such a "foreign" command to raftctl's syntax, or advises the
 * user what to type instead. It sees only command lines that the parser has rejected, so it cannot
 * change the meaning of a valid line.
 */
final class ForeignCommands {
    /**
     * The left side of a row lists what a user may type. The arrow {@code =>} means that the input
     * is unambiguous, so raftctl runs the right side. The arrow {@code ?>} means that raftctl only
     * prints the right side as advice. The first row that matches wins.
     */
    private static final String TABLE = """
        get nodes                   ?> raftctl member list | for the key: raftctl kv get nodes
        get members                 ?> raftctl member list | for the key: raftctl kv get members
        get events                  ?> raftctl events | for the key: raftctl kv get events
        get pods                    ?> raftctl status | for the key: raftctl kv get pods
        get                         => kv get
        put, set, kv set            => kv put
        del, kv delete, kv rm, kv remove => kv del
        scan, kv list, kv ls, kv keys => kv scan
        delete, rm, remove          ?> raftctl kv del KEY | for a node: raftctl member remove ID
        list, ls                    ?> raftctl kv scan | for the nodes: raftctl member list
        txn                         ?> raftctl kv txn --help
        lease list, lease ls, lease timetolive => leases
        lease revoke                => leases revoke
        lease                       ?> raftctl kv put KEY VALUE --ttl DURATION
        members list, members ls, member ls, node list, node ls => member list
        members add                 => member add
        members remove, member rm, member delete, member del => member remove
        members, nodes, peers, catalog nodes, operator raft list-peers => member list
        users, user ls              => user list
        roles, role ls              => role list
        login                       ?> raftctl --user NAME status
        join                        ?> raftctl member add ID HOST:PORT
        leave, force-leave, operator raft remove-peer ?> raftctl member remove ID
        drain, cordon               ?> raftctl member can-stop ID
        cluster status, cluster info, cluster-info, endpoint status, info => status
        cluster health, cluster-health, endpoint health => health
        endpoint hashkv             ?> raftctl log compare
        move-leader, transfer-leader, operator raft transfer-leader => leader transfer
        cluster, endpoint, operator, describe ?> raftctl status
        alarm                       ?> raftctl doctor
        snapshot status             => snapshot inspect
        snapshot ls                 => snapshot list
        backup                      ?> raftctl snapshot save FILE
        compaction                  => kv compact
        compact                     ?> raftctl kv compact REVISION
        defrag                      ?> raftctl snapshot take --all
        logs, monitor               ?> raftctl events | for the Raft log: raftctl log show
        watch                       ?> raftctl kv watch PREFIX | for the nodes: raftctl dashboard
        top                         ?> raftctl dashboard
        check perf                  ?> raftctl bench put
        recovery                    ?> raftctl help recovery
        config use-context          => context use
        config delete-context, context delete, context del, context rm => context remove
        config get-contexts         => context list
        config current-context      => context show
        config                      ?> raftctl context --help
        playground stop             ?> raftctl playground down
        --version, -V               => version
        -v, --verbose               ?> -o wide shows more | for the version: raftctl version
        kv get --prefix, kv get --recurse, kv scan --prefix, kv scan --recurse => kv scan
        kv del --recurse            => --prefix
        kv get --rev, kv get --revision => --at
        kv watch --rev, kv watch --revision => --from
        kv watch --prefix           => kv watch
        kv export --prefix          => kv export
        kv put --lease              ?> --ttl DURATION
        kv get --print-value-only, kv get --consistency=l => kv get
        member add --peer-urls      => member add
        member update --peer-urls   => member update
        leader transfer --id        => leader transfer
        --keys-only, kv get --keys  ?> raftctl kv scan PREFIX -o jsonl, and read the field "key"
        --consistency=s             => --stale
        --endpoint, --server, --http-addr => --endpoints
        --host, --port, --address   ?> --endpoints HOST:PORT
        --password                  ?> --password-file FILE, or set RAFTCTL_PASSWORD
        --new-user-password         ?> --new-password-file FILE, or set RAFTCTL_NEW_PASSWORD
        --interactive=false         => --new-password-file=-
        --json                      => --output=json
        --wide, --detailed          => --output=wide
        --format                    => --output
        --no-color                  => --color=never
        --command-timeout, --request-timeout => --timeout
        -f, --watch                 => --follow
        --follow                    => --watch
        status -w                   ?> raftctl status --watch
        --tail                      => --last
        -d                          => --detach
        """;

    private static final List<Habit> HABITS =
            TABLE.lines().flatMap(ForeignCommands::parse).toList();

    /** Some verbs (subcommand names) followed by an option. Either part may be empty. */
    private record Phrase(List<String> verbs, String option) {
        static Phrase of(String text) {
            List<String> words = List.of(text.split(" "));
            int last = words.size() - 1;
            return words.get(last).startsWith("-")
                    ? new Phrase(words.subList(0, last), words.get(last))
                    : new Phrase(words, "");
        }
    }

    private record Habit(Phrase typed, boolean runs, String answer) {}

    private ForeignCommands() {}

    private static Stream<Habit> parse(String row) {
        String[] sides = row.split(" +[=?]> ", 2);
        return Stream.of(sides[0].split(", "))
                .map(typed -> new Habit(Phrase.of(typed), row.contains("=>"), sides[1]));
    }

    /** Translates the first foreign verb or option. Returns null if its meaning is not certain. */
    static @Nullable TypedLine translate(TypedLine line) {
        String option = line.unknownOption();
        if (option != null) {
            return translateOption(line, withTwoDashes(option));
        }
        String verb = line.unknownVerb();
        return verb == null ? null : translateVerb(line, verb);
    }

    /** Returns the advice for a foreign verb or option that is not translated, or an empty list. */
    static List<String> advice(TypedLine line, String option) {
        Habit habit = find(line, withTwoDashes(option));
        return habit == null || habit.runs ? List.of() : List.of(habit.answer.split(" \\| "));
    }

    /** Returns the foreign verbs with which the line starts, such as "get nodes". */
    static String verbs(TypedLine line) {
        Habit habit = find(line, "");
        return habit == null ? "" : String.join(" ", habit.typed.verbs);
    }

    private static @Nullable TypedLine translateVerb(TypedLine line, String verb) {
        for (String name : line.verb().subcommands().keySet()) {
            if (name.equalsIgnoreCase(verb)) {
                return line.withVerb(name);
            }
        }
        if (verb.equals("help")) {
            return line.withVerb().withHelp();
        }
        if (verb.equals("raftctl")) {
            // The user has pasted a whole command into raftctl's shell.
            return line.withVerb();
        }
        Habit habit = find(line, "");
        if (habit == null || !habit.runs) {
            return null;
        }
        TypedLine ours = line.withWords(habit.typed.verbs.size(), Phrase.of(habit.answer).verbs);
        // In etcdctl, --cluster has no value and means "ask all nodes". Drop the option, because
        // raftctl always asks all nodes.
        boolean allNodes = verb.equals("endpoint") && "--cluster".equals(line.optionWithoutValue());
        return allNodes ? ours.without("--cluster") : ours;
    }

    private static @Nullable TypedLine translateOption(TypedLine line, String option) {
        if (!option.equals(line.unknownOption()) && line.find(option) != null) {
            return line.withOption(option);
        }
        Habit habit = find(line, option);
        if (habit == null || !habit.runs) {
            return null;
        }
        Phrase ours = Phrase.of(habit.answer);
        String value = option.substring(habit.typed.option.length());
        if (ours.verbs.isEmpty()) {
            return line.find(ours.option) == null ? null : line.withOption(ours.option + value);
        }
        if (!line.path().equals(habit.typed.verbs)) {
            return null;
        }
        TypedLine rest = value.isEmpty() ? line.withOption() : line.withOption(value.substring(1));
        return rest.withWords(habit.typed.verbs.size(), ours.verbs);
    }

    /** Finds the row for an option, or for the line's unknown verb if {@code option} is empty. */
    private static @Nullable Habit find(TypedLine line, String option) {
        for (Habit habit : HABITS) {
            Phrase typed = habit.typed;
            if (Collections.indexOfSubList(line.words(), typed.verbs) == 0
                    && (typed.option.equals(option)
                            || typed.option.equals(TypedLine.name(option)))) {
                return habit;
            }
        }
        return null;
    }

    /** Adds the second dash to a long option in Consul's style, such as {@code -recurse}. */
    private static String withTwoDashes(String option) {
        return TypedLine.name(option).matches("-[^-].+") ? "-" + option : option;
    }
}
