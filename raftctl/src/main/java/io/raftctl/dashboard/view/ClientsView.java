package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.canvas.Grid;
import io.raftctl.dashboard.canvas.GridColumn;
import io.raftctl.dashboard.canvas.Layout;
import io.raftctl.dashboard.canvas.Panel;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.health.clients.ClientRate;
import io.raftd.text.Phrases;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The dashboard's Clients view: who uses the cluster, the busiest first. */
final class ClientsView implements View<ClientsView.Row> {
    private static final int MIN_ROWS = 6;

    private static final List<GridColumn<Row>> COLUMNS = List.of(
            GridColumn.left("NAME", 0, row -> row.client.nameText()),
            GridColumn.left("FROM", 0, row -> row.client.from()),
            GridColumn.right("CONNS", 3, row -> ShortText.grouped(row.client.connections())),
            GridColumn.right("NEW/S", 4, row -> rate(row.client.newConnections())),
            GridColumn.right("READS/S", 0, row -> rate(row.client.reads())),
            GridColumn.right("WRITES/S", 0, row -> rate(row.client.writes())),
            GridColumn.<Row>right("IN/S", 1, row -> size(row.client.receivedBytes()))
                    .atLeast(7),
            GridColumn.<Row>right("OUT/S", 1, row -> size(row.client.sentBytes()))
                    .atLeast(7),
            GridColumn.right("WATCHES", 5, row -> ShortText.grouped(row.client.watches())),
            GridColumn.<Row>right("REFUSED/S", 2, row -> rate(row.client.refused()))
                    .styled(row ->
                            row.client.refused() >= 0.5 ? CellStyle.WARNING : CellStyle.PLAIN));

    record Row(ClientRate client) implements ViewItem {
        @Override
        public String key() {
            return client.key();
        }

        @Override
        public String text() {
            return client.name() + " " + String.join(" ", client.hosts());
        }

        @Override
        public Details details() {
            return new Details.Builder("Client")
                    .put("name", client.name())
                    .put(
                            "from",
                            client.hosts().isEmpty()
                                    ? client.from()
                                    : String.join(", ", client.hosts()))
                    .put("connections", client.connections())
                    .put("watches", client.watches())
                    .put(
                            "each second",
                            rate(client.reads()) + " reads, " + rate(client.writes()) + " writes, "
                                    + rate(client.refused()) + " refused")
                    .put(
                            "bytes/s",
                            size(client.receivedBytes()) + " in, " + size(client.sentBytes())
                                    + " out")
                    .put("connects/s", rate(client.newConnections()))
                    .build();
        }
    }

    private static String rate(@Nullable Double perSecond) {
        return perSecond == null ? "-" : ShortText.grouped(Math.round(perSecond));
    }

    private static String size(@Nullable Double bytes) {
        return bytes == null ? "-" : Text.size(Math.round(bytes));
    }

    @Override
    public List<Row> items(DashboardState state) {
        return ClientRate.of(state.activities().nodes().values()).stream()
                .map(Row::new)
                .toList();
    }

    @Override
    public List<Order<Row>> orders() {
        return List.of(
                new Order<>("cost", Comparator.comparing(Row::client, ClientRate.COSTLIEST_FIRST)),
                Order.descending("requests", row -> row.client.requests()),
                Order.descending("writes", row -> row.client.writes()),
                Order.descending("bytes in", row -> row.client.receivedBytes()),
                Order.descending("bytes out", row -> row.client.sentBytes()),
                Order.descending("watches", row -> row.client.watches()),
                Order.descending("connections", row -> row.client.connections()),
                new Order<>("name", Comparator.comparing(Row::text)));
    }

    @Override
    public void arrange(Layout layout, ViewInput<Row> input) {
        List<String> missing = input.state().nodes().stream()
                .filter(node -> !input.state().activities().nodes().containsKey(node.key()))
                .map(NodeState::name)
                .toList();
        TextBlock remark = new TextBlock();
        if (!missing.isEmpty()) {
            String who = missing.size() == input.state().nodes().size()
                    ? "Cannot list the clients"
                    : "Not showing the clients of " + Phrases.and(missing);
            remark.wrap(layout.inside(), "", who + ": no answer", CellStyle.FAINT);
        }
        Panel table = Panel.of("Clients", canvas -> {
            remark.draw(canvas);
            new Grid<>(COLUMNS).draw(canvas.below(remark.rows()), input.items(), input.selected());
        });
        layout.add(0, table.noted(input.count()))
                .rows(
                        MIN_ROWS,
                        Math.max(MIN_ROWS, remark.rows() + 1 + input.items().size()));
        input.charts().add(layout, 1, List.of(Series.REQUESTS, Series.WRITES));
    }
}
