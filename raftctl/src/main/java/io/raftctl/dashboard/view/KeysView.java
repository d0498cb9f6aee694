package io.raftctl.dashboard.view;

import com.google.protobuf.ByteString;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.dashboard.canvas.Canvas;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.canvas.Spans;
import io.raftctl.dashboard.canvas.Sparkline;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.KeyBrowser;
import io.raftctl.dashboard.model.KeyReader;
import io.raftctl.keys.kv.Branch;
import io.raftctl.keys.kv.KeyStory;
import io.raftd.text.Phrases;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The dashboard's Keys view: what fills the store, as a tree by slashes, and one key's value. */
final class KeysView implements View<KeyRow> {
    private static final int PERCENT_WIDTH = " 100%".length();
    private static final int MAX_METER = 40;

    private final KeyBrowser browser;

    // A branch may have many children, and a value may be large, so both are prepared only once.
    private KeyReader.@Nullable Listed listed;
    private List<KeyRow> rows = List.of();
    private Branch total = Branch.sum(List.of());
    private @Nullable KeyStory story;
    private List<String> lines = List.of();

    KeysView(KeyBrowser browser) {
        this.browser = browser;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public List<KeyRow> items(DashboardState state) {
        if (listed != browser.listed()) {
            listed = browser.listed();
            List<Branch> branches = listed == null ? List.of() : listed.branches();
            rows = branches.stream()
                    .map(branch -> new KeyRow(branch, branch.text(), browser))
                    .toList();
            total = Branch.sum(branches);
        }
        return rows;
    }

    @Override
    public List<Order<KeyRow>> orders() {
        return List.of(
                Order.descending("size", row -> row.branch().bytes()),
                Order.descending("keys", row -> row.branch().keys()),
                new Order<>(
                        "name",
                        Comparator.comparing(
                                row -> row.branch().name(),
                                ByteString.unsignedLexicographicalComparator())));
    }

    @Override
    public String place() {
        return Text.printable(browser.prefix().toByteArray());
    }

    @Override
    public void arrange(Layout layout, ViewInput<KeyRow> input) {
        String sum = ShortText.grouped(total.keys())
                + (total.keys() == 1 ? " key and value, " : " keys and values, ")
                + Phrases.size(total.bytes());
        Panel tree = Panel.of(("Keys  " + place()).strip(), canvas -> drawTree(canvas, input))
                .noted(browser.isListing() ? "adding up" : rows.isEmpty() ? "" : input.note(sum));
        KeyRow selected = input.selection();
        KeyReader.Read read =
                selected == null ? null : browser.opened(selected.branch().name());
        if (selected == null || read == null) {
            layout.add(0, tree).rows(3);
            return;
        }
        tree = layout.inside().columns() < Canvas.WIDE ? tree.noted(input.note("")) : tree;
        Panel value = Panel.of(selected.path(), canvas -> drawValue(canvas, read));
        if (layout.inside().columns() > Canvas.NARROW) {
            layout.add(0, tree, value).rows(3);
        } else {
            layout.add(0, tree).rows(4);
            layout.add(0, value).rows(3);
        }
    }

    private void drawTree(Canvas canvas, ViewInput<KeyRow> input) {
        if (listed != null && listed.error() != null) {
            new TextBlock()
                    .wrap(canvas, "", "Cannot list the keys: " + listed.error(), CellStyle.WARNING)
                    .draw(canvas);
        } else if (listed != null && rows.isEmpty()) {
            canvas.put(0, 0, Spans.faint("No keys"));
        } else {
            new Grid<>(columns(canvas)).draw(canvas, input.items(), input.selected());
        }
    }

    private List<GridColumn<KeyRow>> columns(Canvas canvas) {
        return List.of(
                GridColumn.left("NAME", 0, KeyRow::text)
                        .atLeast(8)
                        .styled(row -> row.branch().isKey() ? CellStyle.PLAIN : CellStyle.LEADER),
                GridColumn.right(
                        "KEYS",
                        2,
                        row -> row.branch().isKey()
                                ? ""
                                : ShortText.grouped(row.branch().keys())),
                GridColumn.right("SIZE", 0, row -> Text.size(row.branch().bytes())),
                new GridColumn<>("", GridColumn.Align.REST, 1, PERCENT_WIDTH, (row, width) -> {
                    double share = row.branch().shareOf(total);
                    return Sparkline.meter(
                                    canvas,
                                    share,
                                    Math.min(MAX_METER, width - PERCENT_WIDTH),
                                    CellStyle.GOOD)
                            .add(
                                    String.format(Locale.ROOT, "%4d%%", Math.round(100 * share)),
                                    CellStyle.PLAIN);
                }));
    }

    @SuppressWarnings("ReferenceEquality")
    private void drawValue(Canvas canvas, KeyReader.Read read) {
        KeyStory shown = read.story();
        if (shown == null) {
            new TextBlock()
                    .wrap(
                            canvas,
                            "",
                            read.error() == null ? "reading" : "Cannot read it: " + read.error(),
                            read.error() == null ? CellStyle.FAINT : CellStyle.WARNING)
                    .draw(canvas);
            return;
        }
        if (story != shown) {
            story = shown;
            lines = ValueLines.of(shown.item().getValue());
        }
        TextBlock block =
                new TextBlock().wrap(canvas, "", KeyRow.facts(shown.item()), CellStyle.FAINT);
        int space = canvas.rows() - (shown.changes().isEmpty() ? 0 : 1);
        boolean fits = block.rows() + lines.size() <= space;
        lines.stream()
                .limit(Math.max(0, space - block.rows() - (fits ? 0 : 1)))
                .toList()
                .forEach(line -> block.add(Spans.plain(line)));
        if (!fits) {
            block.add(Spans.faint("Enter shows more"));
        }
        block.draw(canvas);
        canvas.put(0, space, Spans.faint(String.join("   ", shown.changes())));
    }
}
