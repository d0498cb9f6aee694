package io.raftctl;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;

import java.util.ArrayList;
import java.util.List;

/**
 * The table that {@code raftctl help recovery} prints. For each symptom of a failure, the table
 * gives the steps that repair the cluster, and says which data those steps lose.
 */
final class RecoveryGuide implements Document {
    private record Remedy(String symptom, String loses, List<String> steps) {}

    private record Row(String symptom, String step) {}

    private static final String NOTHING = "nothing";

    private static final List<Remedy> REMEDIES = List.of(
            safe("Nodes are down, disks are fine", "start raftd on them again"),
            safe(
                    "The disk of n3 is lost",
                    "start raftd with --join on an empty directory",
                    "raftctl member replace n3 n3"),
            safe(
                    "The machine of n3 is lost",
                    "start a new node n4 with --join",
                    "raftctl member replace n3 n4 HOST:PORT"),
            safe("n3 has a new address", "raftctl member update n3 HOST:PORT"),
            safe("n3 is not catching up", "raftctl snapshot install n3"),
            safe("A crash interrupted a write", "start raftd; it repairs the log itself"),
            safe("raftd exits 65: damaged log", "raftctl log rebuild --data-dir DIR"),
            safe(
                    "raftd exits 68: n3 was removed",
                    "start raftd with --join on an empty directory",
                    "raftctl member add n3 HOST:PORT"),
            safe("raftd exits 69: no space left", "free some space, then start raftd again"),
            safe("The leader's disk is full", "raftctl leader transfer, then free some space"),
            safe("The leader is stuck or slow", "raftctl leader transfer"),
            safe("A running node has lost files", "keep it running, and run raftctl doctor"),
            new Remedy(
                    "A quorum is lost for good",
                    "possibly the most recent writes",
                    List.of(
                            "stop the remaining nodes",
                            "raftctl recover survey --data-dir DIR >SURVEY",
                            "raftctl recover plan SURVEY --plan PLAN",
                            "raftctl recover apply PLAN --data-dir DIR")),
            safe(
                    "Keys are wrong or deleted",
                    "raftctl log show --since 1h --prefix PREFIX",
                    "raftctl undo --index INDEX"),
            new Remedy(
                    "The mistake is too old to undo",
                    "all writes since the backup",
                    List.of("raftctl snapshot restore FILE")),
            new Remedy(
                    "All nodes are lost",
                    "all writes since the backup",
                    List.of(
                            "raftctl snapshot restore FILE --data-dir DIR \\",
                            "  --id n1 --listen HOST:PORT")));

    private static Remedy safe(String symptom, String... steps) {
        return new Remedy(symptom, NOTHING, List.of(steps));
    }

    @Override
    public void text(TextPage page) {
        List<Row> rows = new ArrayList<>();
        for (Remedy remedy : REMEDIES) {
            for (int i = 0; i < remedy.steps.size(); i++) {
                rows.add(new Row(i == 0 ? remedy.symptom : " ", remedy.steps.get(i)));
            }
            if (!remedy.loses.equals(NOTHING)) {
                rows.add(new Row(" ", "YOU LOSE: " + remedy.loses));
            }
        }
        page.table(
                        List.of(
                                Column.of("SYMPTOM", Row::symptom),
                                Column.of("COMMAND", Row::step)),
                        rows)
                .line("")
                .line("You lose no data unless the row says so. If no row applies: raftctl doctor")
                .line("Never put back an older copy of a data directory")
                .line("Never start a member on an empty directory if --bootstrap lists only that"
                        + " member")
                .line("Never delete files in a data directory, except archive/, damaged/ and"
                        + " raftd.log");
    }

    @Override
    public void json(Json json) {
        json.array(
                "remedies",
                REMEDIES,
                (entry, remedy) -> entry.put("symptom", remedy.symptom)
                        .strings("steps", remedy.steps)
                        .put("loses", remedy.loses));
    }
}
