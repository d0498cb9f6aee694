package io.raftctl.drill;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@code raftctl drill} command. It has one subcommand for each drill, plus {@code list}. A
 * drill disrupts a temporary local cluster and checks how the cluster responds.
 */
public final class DrillCommand implements Verb, VerbGroup {
    private static final String LIST = "list";

    private final Globals globals;

    public DrillCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Rehearses what can go wrong, on a cluster of its own, and checks every claim.");
        syntax.examples(
                "raftctl drill list",
                "raftctl drill split-brain",
                "raftctl drill leader-loss -o jsonl");
    }

    @Override
    public List<String> names() {
        List<String> names = new ArrayList<>(List.of(LIST));
        Drill.all().forEach(drill -> names.add(drill.name()));
        return names;
    }

    @Override
    public Verb create(String name) {
        if (name.equals(LIST)) {
            return new DrillListCommand(globals);
        }
        return Drill.all().stream()
                .filter(drill -> drill.name().equals(name))
                .map(drill -> new DrillRunCommand(globals, drill))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name));
    }
}
