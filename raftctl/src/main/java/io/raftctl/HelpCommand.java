package io.raftctl;

import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Output;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.ErrorCode;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Implements {@code raftctl help}, which prints the help of a subcommand (a "verb"), the table of
 * exit codes, or the guide to recovery.
 */
final class HelpCommand extends Verb {
    private record Exit(int exit, String name, String meaning) {}

    private static final Document EXIT_CODES = new Document() {
        private final List<Exit> codes = Stream.concat(
                        Stream.of(ErrorCode.values())
                                .map(code -> new Exit(code.exit(), code.name(), code.meaning())),
                        Stream.of(CommandExit.values())
                                .map(code -> new Exit(code.exit(), code.name(), code.meaning())))
                .toList();

        @Override
        public void text(TextPage page) {
            page.table(
                    List.of(
                            Column.of("EXIT", Exit::exit),
                            Column.of("ERROR", Exit::name),
                            Column.of("MEANING", Exit::meaning)),
                    codes.stream().sorted(Comparator.comparingInt(Exit::exit)).toList());
            page.heading("")
                    .heading("Code 10 can also mean that the change was made, but writing the"
                            + " output failed")
                    .heading("The commands lock, elect and once return CMD's exit code, or 123"
                            + " to 127");
        }

        @Override
        public void json(Json json) {
            json.array(
                    "exitCodes",
                    codes,
                    (entry, code) -> entry.put("exitCode", code.exit())
                            .put("error", code.name())
                            .put("meaning", code.meaning()));
        }
    };

    private final Value<List<String>> words = syntax.text(
                    "COMMAND", "a command, or a topic: options, exit-codes or recovery")
            .repeatable();

    HelpCommand() {
        super(Effect.READS_LOCAL, """
                Explain a command, the options or the exit codes
                Run 'raftctl help recovery' to see a list of failures and the command that repairs
                each one.
                $ raftctl help kv put
                $ raftctl help exit-codes
                $ raftctl help recovery
                """);
    }

    @Override
    protected void run() {
        Output output = globals().output();
        switch (String.join("-", words.get()).toLowerCase(Locale.ROOT)) {
            case "exit-codes", "exit-code", "exitcodes" -> output.print(EXIT_CODES);
            case "options" -> {
                output.write(globals().runner().helpOnOptions(globals()));
                output.flush();
            }
            case "recovery" -> output.print(new RecoveryGuide());
            default -> {
                output.write(globals().runner().help(globals(), words.get()));
                output.flush();
            }
        }
    }
}
