package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.SnapshotFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.files.SnapshotFile.MemberInfo;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the summary of a valid snapshot file as a table, as one line, or as JSON. */
record SnapshotDocument(String file, Contents contents) implements Document {
    private static final List<Column<Field>> COLUMNS =
            List.of(Column.of("FIELD", Field::name), Column.of("VALUE", Field::value));

    private record Field(String name, Object value) {}

    /** Verifies and summarizes a file. */
    static SnapshotDocument read(InputFile file) {
        return new SnapshotDocument(file.path().toString(), SnapshotFile.read(file));
    }

    @Override
    public void text(TextPage page) {
        Contents c = contents;
        page.table(
                COLUMNS,
                List.of(
                        new Field("file", file),
                        new Field("cluster", c.clusterId()),
                        new Field("index", c.index()),
                        new Field("term", c.term()),
                        new Field("last-write", Text.clock(c.timeMs(), System.currentTimeMillis())),
                        new Field("members", members(c.members())),
                        new Field("read-lease", lease(c.leaseMs())),
                        new Field("keys", c.keys()),
                        new Field("sessions", c.sessions()),
                        new Field("users", c.users()),
                        new Field("roles", c.roles()),
                        new Field("auth", c.authentication() ? "on" : "off"),
                        new Field("revision", c.revision()),
                        new Field("state", Text.size(c.stateBytes())),
                        new Field("size", Text.size(c.fileBytes())),
                        new Field("sha256", c.checksum()),
                        new Field("format", c.version())));
    }

    private static String members(List<MemberInfo> members) {
        return members.stream()
                .map(member ->
                        member.id() + "=" + member.address() + (member.voter() ? "" : " (learner)"))
                .collect(Collectors.joining(","));
    }

    private static String lease(@Nullable Long ms) {
        return ms == null ? "off" : Text.exactly(ms);
    }

    /** Returns the size, key count and index as one line. */
    String summary() {
        return Phrases.size(contents.fileBytes()) + ", " + Phrases.count(contents.keys(), "key")
                + ", up to index " + contents.index();
    }

    /**
     * Writes the JSON fields. The {@code source} field is always null. A snapshot file does not
     * record which node wrote it, because nodes with the same state must write identical files.
     */
    @Override
    public void json(Json json) {
        json.put("file", file)
                .put("index", contents.index())
                .put("term", contents.term())
                .put("clusterId", contents.clusterId())
                .array(
                        "members",
                        contents.members(),
                        (entry, member) -> entry.put("id", member.id())
                                .put("address", member.address())
                                .put("diskId", member.diskId())
                                .put("voter", member.voter())
                                .put("learner", !member.voter()))
                .put("leaseMs", contents.leaseMs())
                .put("keys", contents.keys())
                .put("sessions", contents.sessions())
                .put("users", contents.users())
                .put("roles", contents.roles())
                .put("authentication", contents.authentication())
                .put("revision", contents.revision())
                .put("stateBytes", contents.stateBytes())
                .put("fileBytes", contents.fileBytes())
                .put("checksum", contents.checksum())
                .time("createdAt", contents.timeMs())
                .nothing("source")
                .put("version", contents.version())
                .put("valid", true);
    }
}
