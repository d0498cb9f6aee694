package io.raftctl.recover;

import io.raftctl.cli.AtomicFile;
import io.raftctl.cli.Failure;
import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.OutputFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code raftctl recover plan}: chooses the most up-to-date node that survived a loss of quorum,
 * and writes a plan file. The input is one survey per node. A survey is a summary of a data
 * directory, printed by {@code raftctl recover survey}.
 */
final class RecoverPlanCommand extends Verb implements Callable<Integer>, ParserSettings {
    private List<Path> files = List.of();

    private Path file = Path.of("");

    private boolean overwrite;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Ranks survivors by their surveys, says what may be lost, and writes a plan.",
                "Survey every directory that is left: the more there are, the less is lost.",
                "A damaged one counts, too, with what it has up to the damage.",
                "Exit code 6: no quorum is lost, no survivor has a state to go on from, or they",
                "are not of one cluster; 9: a survey is not as it was written.");
        syntax.parameters("FILE", 1)
                .about("what survey has printed")
                .takesAll(Path.class, values -> files = values);
        syntax.option("--plan")
                .label("PLAN")
                .about("the file to make, for apply")
                .required()
                .takes(Path.class, value -> file = value);
        syntax.option("--overwrite").about("replace PLAN if it exists").flag(on -> overwrite = on);
        syntax.examples(
                "raftctl recover plan n1.survey n4.survey -o plan",
                "raftctl recover plan *.survey -o plan --overwrite --output json");
    }

    /**
     * Makes {@code -o} short for {@code --plan}. In other commands, {@code -o} is short for
     * {@code --output}. A user might type {@code -o json} out of habit, so {@link #checkFile} does
     * not accept an output format as the file name.
     */
    @Override
    public void adapt(CommandSpec spec) {
        rename(spec, "--output", "--output");
        rename(spec, "--plan", "-o", "--plan");
    }

    private static void rename(CommandSpec spec, String name, String... names) {
        OptionSpec option = spec.findOption(name);
        spec.remove(option);
        spec.addOption(OptionSpec.builder(option).names(names).build());
    }

    private void checkFile() {
        String name = file.toString();
        for (OutputFormat format : OutputFormat.values()) {
            if (name.equals(format.name().toLowerCase(Locale.ROOT))) {
                throw Failure.usage("-o names the file of the plan here; for the format: --output "
                        + name + "; for a file of that name: -o ./" + name);
            }
        }
    }

    @Override
    public Integer call() {
        checkFile();
        Path target = AtomicFile.target(file, overwrite);
        List<Survivor> surveyed = files.stream().map(SurveyFile::read).toList();
        RecoveryPlan plan = RecoveryPlan.of(surveyed);
        String cluster = UUID.randomUUID().toString();
        try (AtomicFile out = AtomicFile.create(target)) {
            out.write(PlanFile.of(plan, cluster).getBytes(StandardCharsets.UTF_8));
            out.publish();
        }
        globals().output().print(new PlanDocument(plan, cluster, file.toString()));
        return 0;
    }
}
