package io.raftctl.lab.drill;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Listing;

import java.util.List;

/** {@code raftctl drill list} prints the name, cluster size and summary of each failure drill. */
final class DrillListCommand extends Verb {
    private static final Listing.Shape<Drill> SHAPE = new Listing.Shape<>(
            "drills",
            List.of(
                    Column.of("DRILL", Drill::name),
                    Column.of("NODES", drill -> drill.setup().nodes()),
                    Column.of("SCENARIO", Drill::about)),
            (json, drill) -> json.put("drill", drill.name())
                    .put("nodes", drill.setup().nodes())
                    .put("about", drill.about()));

    DrillListCommand() {
        super(Effect.READS_LOCAL, """
                List the drills
                $ raftctl drill list
                """);
    }

    @Override
    protected void run() {
        Listing<Drill> listing = globals().output().listing(SHAPE);
        listing.add(Drill.all());
        listing.end();
    }
}
