package io.raftctl.cli;

import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.PositionalParamSpec;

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
     * prints the right side as advice. The first row that matches wins. Placeholders in braces end
     * a command, and take the arguments of the user. A left side that ends in {@code ID} matches
     * only a line with exactly one argument, and its verb may be one of ours that takes no node.
     */
    private static final String TABLE = """
        get nodes                   ?> raftctl member list | to read a key: raftctl kv get nodes
        get members                 ?> raftctl member list | to read a key: raftctl kv get members
        get events                  ?> raftctl events | to read a key: raftctl kv get events
        get pods                    ?> raftctl status | to read a key: raftctl kv get pods
        get, cat                    => kv get
        delete member, delete node  ?> raftctl member remove {ID}
        put, set, kv set            => kv put
        del, kv delete, kv rm, kv remove => kv del
        scan, kv list, kv ls, kv keys => kv scan
        delete, rm, remove          ?> raftctl kv del {KEY} | for a node: raftctl member remove {ID}
        list, ls                    ?> raftctl kv scan | for the nodes: raftctl member list
        txn                         ?> raftctl kv txn --help
        lease list, lease ls, lease timetolive => leases
        lease revoke                => leases revoke
        lease show, lease on, lease off ?> raftctl read-lease --help
        lease                       ?> raftctl kv put KEY VALUE --ttl DURATION
        members list, members ls, member ls, node list, node ls => member list
        members add                 => member add
        members remove, member rm, member delete, member del => member remove
        members, nodes, peers, list-members, catalog nodes, operator raft list-peers => member list
        users, user ls              => user list
        roles, role ls              => role list
        login                       ?> raftctl --user NAME status
        join                        ?> raftctl member add {ID} {HOST:PORT}
        leave, force-leave, operator raft remove-peer ?> raftctl member remove {ID}
        start, member start ?> on the node's host: systemctl start raftd, or raftd start \
        | in the playground: raftctl playground start {ID}
        stop, member stop ?> raftctl member can-stop {ID} \
        | then on its host: systemctl stop raftd, or raftd stop --data DIR \
        | in the playground: raftctl playground kill {ID}
        member restart ?> raftctl member can-stop {ID} | then on its host: systemctl restart raftd
        elect ID, leader elect      ?> to make a node the leader: raftctl leader transfer {ID}
        drain, cordon               ?> raftctl member can-stop {ID}
        cluster status, cluster info, cluster-info, endpoint status, info => status
        cluster health, cluster-health, endpoint health => health
        endpoint hashkv             ?> raftctl log compare
        move-leader, transfer-leader, operator raft transfer-leader => leader transfer
        describe ID, describe node ID, show ID, status ID ?> raftctl member show {ID}
        settings ID                 ?> raftctl member settings {ID}
        settings                    ?> raftctl member settings
        cluster, endpoint, operator, describe, show ?> raftctl status -o wide
        is-active                   ?> raftctl health | on the node's host: raftd status --data DIR
        list-locks                  => locks
        alarm                       ?> raftctl doctor
        snapshot status             => snapshot inspect
        snapshot ls, snapshots, list-snapshots => snapshot list
        backup                      ?> raftctl snapshot save {FILE}
        snapshot create ?> raftctl snapshot save {FILE} | on the nodes: raftctl snapshot take
        compaction                  => kv compact
        compact                     ?> raftctl kv compact {REVISION}
        defrag                      ?> raftctl snapshot take --all
        logs ID, messages ID ?> raftctl member messages {ID} | for the Raft log: raftctl log show
        logs, messages, monitor ?> raftctl member messages \
        | for elections and changes: raftctl events | for the Raft log: raftctl log show
        watch                       ?> raftctl kv watch {PREFIX} | for the nodes: raftctl dashboard
        top, tui                    ?> raftctl dashboard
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
        elections history --follow  ?> raftctl elections watch
        elections -f, elections --follow, elections --watch => elections watch
        clients --follow, clients --watch ?> raftctl dashboard --view clients
        kv get --follow, kv get --watch ?> raftctl kv watch {KEY}
        member messages --watch     => --follow
        member --follow, member --watch ?> raftctl status --follow
        -f, --watch                 => --follow
        status -w                   ?> raftctl status --follow
        events -w                   ?> raftctl events --follow
        -n, --tail, --lines         => --last
        --refresh, --every          => --interval
        --data                      => --data-dir
        --id, log -u, log --unit, events -u, events --unit => --node
        --no-pager                  ?> omit it; raftctl has no pager
        log --grep                  ?> raftctl log show --prefix KEY
        log --disk-usage            => log stats
        events -p, events --priority ?> raftctl doctor | by type: raftctl events --type TYPE,...
        -r, --reverse               ?> the oldest comes first; --last N shows only the newest
        -d                          => --detach
        """;

    private static final List<Habit> HABITS =
            TABLE.lines().flatMap(ForeignCommands::parse).toList();

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(.*?)}");

    /** Some verbs (subcommand names) followed by an option. Either part may be empty. */
    private record Phrase(List<String> verbs, String option, boolean takesId) {
        static Phrase of(String text) {
            List<String> words = List.of(text.split(" "));
            List<String> before = words.subList(0, words.size() - 1);
            String last = words.get(before.size());
            if (last.equals("ID")) {
                return new Phrase(before, "", true);
            }
            return last.startsWith("-")
                    ? new Phrase(before, last, false)
                    : new Phrase(words, "", false);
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
            // Help exits with 0 although nothing was done, so it takes the exact spelling.
            return option.equals("-help") ? null : translateOption(line, withTwoDashes(option));
        }
        String verb = line.unknownVerb();
        return verb == null ? null : translateVerb(line, verb);
    }

    /** Returns the advice for a foreign verb or option that is not translated, or an empty list. */
    static List<String> advice(TypedLine line, String option, Predicate<List<String>> parses) {
        Habit habit = find(line, withTwoDashes(option));
        if (habit == null || habit.runs) {
            return List.of();
        }
        List<String> words = line.words();
        List<String> arguments =
                words.subList(Math.max(line.path().size(), habit.typed.verbs.size()), words.size());
        // The value of an unknown option would pass for an argument.
        boolean certain = line.args().stream()
                .noneMatch(word ->
                        word.startsWith("-") && line.find(word) == null && !word.equals(option));
        return Stream.of(habit.answer.split(" \\| "))
                .map(text -> filled(text, certain ? arguments : List.of(), parses))
                .toList();
    }

    /** Returns the advice for a node's id after a verb that takes none, or an empty list. */
    static List<String> adviceForId(TypedLine line, Predicate<List<String>> parses) {
        Habit habit = find(line, "");
        return habit != null && habit.typed.takesId ? advice(line, "", parses) : List.of();
    }

    /** Puts the user's own arguments into a command, if it then parses and has no placeholder. */
    private static String filled(
            String advice, List<String> arguments, Predicate<List<String>> parses) {
        int placeholder = advice.indexOf(" {");
        if (placeholder >= 0 && PLACEHOLDER.matcher(advice).results().count() == arguments.size()) {
            String[] parts = advice.substring(0, placeholder).split(" ?raftctl ", 2);
            Step step = Step.of(parts[0]).command(List.of(parts[1].split(" ", -1)), arguments);
            if (parses.test(step.arguments())) {
                return step.toString();
            }
        }
        return PLACEHOLDER.matcher(advice).replaceAll("$1");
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
        Phrase ours = habit == null
                ? new Phrase(List.of(), TypedLine.name(option), false)
                : Phrase.of(habit.answer);
        if (habit != null && !habit.runs) {
            return null;
        }
        String value = option.substring((habit == null ? ours : habit.typed).option.length());
        if (habit == null || ours.verbs.isEmpty()) {
            return respelled(line, ours.option, value);
        }
        if (!line.path().equals(habit.typed.verbs)) {
            return null;
        }
        TypedLine rest = value.isEmpty() ? line.withOption() : line.withOption(value.substring(1));
        return rest.withWords(habit.typed.verbs.size(), ours.verbs);
    }

    /** Gives the unknown option our spelling, and a place in which the parser takes it. */
    private static @Nullable TypedLine respelled(TypedLine line, String option, String value) {
        if (line.find(option) != null) {
            return line.withOption(option + value);
        }
        if (line.verb().userObject() instanceof VerbGroup group && group.usual() != null) {
            List<String> verbs = new ArrayList<>(line.path());
            verbs.add(group.usual());
            TypedLine whole = line.withWords(verbs.size() - 1, verbs);
            return whole.find(option) == null ? null : whole;
        }
        List<PositionalParamSpec> parameters = line.verb().positionalParameters();
        if (option.equals("--node")
                && parameters.size() == 1
                && parameters.getFirst().paramLabel().equals("ID")) {
            return value.isEmpty() ? line.withOption() : line.withOption(value.substring(1));
        }
        return null;
    }

    /** Finds the row for an option, or for the line's unknown verb if {@code option} is empty. */
    private static @Nullable Habit find(TypedLine line, String option) {
        for (Habit habit : HABITS) {
            Phrase typed = habit.typed;
            if (Collections.indexOfSubList(line.words(), typed.verbs) == 0
                    && (!typed.takesId || line.words().size() == typed.verbs.size() + 1)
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
