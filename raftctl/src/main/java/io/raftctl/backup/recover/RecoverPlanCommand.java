package io.raftctl.backup.recover;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cli.output.TextPage;
import io.raftctl.cli.output.TextStyle;
import io.raftctl.storage.files.InputFile;
import io.raftd.text.Phrases;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code raftctl recover plan}: chooses the most up-to-date node that survived a loss of quorum,
 * and writes a plan file. The input is one survey per node. A survey is a summary of a data
 * directory, printed by {@code raftctl recover survey}.
 */
final class RecoverPlanCommand extends Verb {
    private final Value<List<Path>> files =
            syntax.path("SURVEY", "output of 'recover survey', or - for stdin").oneOrMore();
    private final Option<Path> planOption = syntax.path("--plan PLAN", """
            file to write the plan to, or - for stdout (required)
            """);
    private final Flag overwrite = syntax.flag("--overwrite", "replace PLAN if it exists");

    private final Syntax redefined = new Syntax();
    private final Value<List<Path>> outputs =
            redefined.path("-o FORMAT|PLAN", """
            the output format: table, wide, json or jsonl. Any other value is a file name, so -o
            rescue.plan is the same as --plan rescue.plan
            """).repeatable();
    private @Nullable CommandSpec spec;

    RecoverPlanCommand() {
        super(Effect.ADJUSTS_LOCAL, """
                Choose a survivor and show what would be lost
                Chooses the node with the newest log and writes a plan. No node is changed.
                To lose as few writes as possible, pass a survey of every surviving node.
                Include damaged nodes, because the log entries before the damage can be used.
                You may reformat the JSON of a survey, but you must not change its values.
                Exit code 6: a quorum is still intact, or no node is usable, or the surveys come
                from different clusters.
                Exit code 9: a survey is incomplete or was edited.
                $ raftctl recover plan n1.survey n4.survey --plan rescue.plan
                $ raftctl recover plan *.survey --plan rescue.plan --overwrite -o json
                """);
    }

    /**
     * Declares {@code -o} as a separate option. Elsewhere it is an alias of {@code --output}. In
     * this command, {@code -o} takes either an output format or the name of the plan file.
     */
    @Override
    protected void adapt(CommandSpec spec) {
        this.spec = spec;
        OptionSpec output = spec.findOption("--output");
        spec.remove(output);
        spec.addOption(OptionSpec.builder(output).names("--output").build());
        redefined.redefineIn(spec);
    }

    /** Applies each value of {@code -o} that is an output format, and returns the other values. */
    private List<Path> applyFormats() {
        CommandSpec parsed = Objects.requireNonNull(spec);
        List<Path> others = new ArrayList<>();
        for (Path value : outputs.get()) {
            Arrays.stream(OutputFormat.values())
                    .filter(format -> format.name().equalsIgnoreCase(value.toString()))
                    .findFirst()
                    .ifPresentOrElse(
                            parsed.findOption("--output")::setValue, () -> others.add(value));
        }
        return others;
    }

    private Path planFile() {
        List<Path> named = applyFormats();
        if (planOption.get() != null) {
            named.add(planOption.get());
        }
        if (named.isEmpty()) {
            throw Failure.usage("--plan is missing").withNext("add --plan rescue.plan");
        }
        if (named.size() > 1) {
            throw Failure.usage("more than one plan file was specified: " + Phrases.and(named))
                    .withNext("pass one --plan; use -o only for table, wide, json or jsonl");
        }
        return named.getFirst();
    }

    private List<Survivor> surveys() {
        if (files.get().stream().filter(InputFile::isStream).count() > 1) {
            throw Failure.usage("only one survey can come from stdin (-)")
                    .withNext("save the other surveys to files");
        }
        return files.get().stream()
                .map(path ->
                        Survivor.read(new InputFile(path, globals().console().in())))
                .toList();
    }

    @Override
    protected void run() {
        Path file = planFile();
        Path target = InputFile.isStream(file) ? null : OutputFiles.target(file, overwrite.isSet());
        RecoveryPlan plan = RecoveryPlan.of(surveys());
        String cluster = plan.newClusterId();
        byte[] bytes = PlanFile.of(plan, cluster).encode().getBytes(StandardCharsets.UTF_8);
        PlanDocument document = new PlanDocument(plan, cluster, file);
        if (target == null) {
            globals().output().indivisible().write(bytes);
            globals().output().flush();
            TextPage page = new TextPage(
                    new TextStyle(globals().format() == OutputFormat.WIDE, true, false));
            document.text(page);
            page.toString().lines().forEach(globals()::say);
        } else {
            OutputFiles.write(target, bytes);
            globals().invocation().changed();
            print(document);
        }
    }
}
