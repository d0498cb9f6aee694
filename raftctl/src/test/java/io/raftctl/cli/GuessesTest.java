package io.raftctl.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.testing.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

/** Tests what raftctl suggests for mistyped, misplaced and foreign words. */
class GuessesTest {
    private static final List<String> FOREIGN = List.of(
            "backup",
            "cat",
            "compact",
            "cordon",
            "create",
            "delete node",
            "describe",
            "edit",
            "elect",
            "join",
            "kv get k --watch",
            "leave",
            "logs",
            "ls",
            "member set",
            "rm",
            "run",
            "set",
            "start",
            "stop",
            "watch");
    private static final List<String> ARGUMENTS = List.of(
            "n3", "7", "zone=a", "h:1", "a b", "seed.jsonl", "-f", "--json", "--yes", "--", "-x");

    /** The verbs that ask before they take something away, or end a process. */
    private static final String TAKING = "(kv (del|compact|import)|log re.*|undo|restart"
            + "|member (remove|replace|demote|reconfigure)|snapshot (restore|install)|locks break"
            + "|leases revoke|..port etcd|(user|role) (delete|revoke.*)|auth disable|recover apply"
            + "|context remove|playground (down|kill|destroy))";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        apply -f seed.jsonl     | to load keys from a file: raftctl kv import --help
        apply plan.json         | raftctl --help
        member set n3 zone=a    | raftctl member settings --help
        member set n3           | raftctl member settings n3
        member remvoe n3        | raftctl member remove --help
        restore backup.snap     | raftctl snapshot restore --help
        stauts --json           | raftctl status --output=json
        compact everything      | raftctl kv compact REVISION
        kv get --timout 2s      | --timeout DURATION
        """)
    void guessParsesAndTakesNothingAway(String typed, String next) {
        assertThat(new Cli().run(typed.split(" ")).err()).contains("  next: " + next + "\n");
    }

    @Test
    void verbsThatAskDeclareThatTheyTakeSomethingAway() {
        CommandSpecs.runnable().forEach((name, verb) -> {
            Effect effect = CommandSpecs.effect(verb);
            assertThat(effect.takesAway() || !name.matches(TAKING)).as(name).isTrue();
            assertThat(effect.changes() || verb.findOption("--dry-run") == null)
                    .as(name)
                    .isTrue();
            assertThat(effect.contactsCluster()
                            || CommandSpecs.isLocal(name)
                            || name.matches("shell|snapshot (inspect|verify)"))
                    .as(name)
                    .isTrue();
        });
    }

    /** {@link Cli} checks that each suggestion parses. */
    @Test
    void noMistakeLeadsToALineThatFailsOrTakesSomethingAway() {
        Random random = new Random(TestRun.seed(1));
        List<CommandSpec> verbs = List.copyOf(CommandSpecs.runnable().values());
        int guesses = 0;
        for (int i = 0; i < TestRun.scaled(400); i++) {
            CommandSpec verb = pick(verbs, random);
            List<String> typed = mistake(verb, random);
            random.ints(random.nextInt(3), 0, ARGUMENTS.size())
                    .forEach(at -> typed.add(ARGUMENTS.get(at)));
            if (Cli.RUNNER.accepted(new Cli().globals().console(), typed) != null) {
                continue;
            }
            String error = new Cli().run(typed.toArray(String[]::new)).err();
            for (List<String> guess : Suggestions.in(error)) {
                if (!guess.contains("--help") && isGuessed(typed, error)) {
                    guesses++;
                    assertThat(String.join(
                                    " ",
                                    requireNonNull(Suggestions.parse(guess)).path()))
                            .as("%s: %s", typed, error)
                            .doesNotMatch(TAKING);
                }
            }
        }
        assertThat(guesses).isPositive();
    }

    /** Another tool's word for a removal leads to ours, because the user has asked for one. */
    private static boolean isGuessed(List<String> typed, String error) {
        return error.contains("no command '")
                && !String.join(" ", typed)
                        .matches("(delete|remove|rm|leave|compact|(member )?stop)( .*)?");
    }

    private static List<String> mistake(CommandSpec verb, Random random) {
        List<String> words = new ArrayList<>(List.of(verb.qualifiedName().split(" ")));
        words.remove(0);
        int at = random.nextInt(words.size());
        switch (random.nextInt(5)) {
            case 0 -> words.set(at, mistype(words.get(at), random));
            case 1 ->
                words.set(
                        at, words.get(at).substring(0, Math.min(3, words.get(at).length())));
            case 2 -> words.subList(0, words.size() - 1).clear();
            case 3 -> words.add(mistype(pick(verb.options(), random).longestName(), random));
            default -> words = new ArrayList<>(List.of(pick(FOREIGN, random).split(" ")));
        }
        return words;
    }

    private static String mistype(String word, Random random) {
        int at = 1 + random.nextInt(word.length() - 1);
        return word.substring(0, at) + "x" + word.substring(at + random.nextInt(2));
    }

    private static <T> T pick(List<T> from, Random random) {
        return from.get(random.nextInt(from.size()));
    }
}
