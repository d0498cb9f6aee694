package io.raftctl.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the layout of text tables: column widths, headers, empty cells and colours. */
class TableTest {
    private record Pet(String name, @Nullable Integer legs) {}

    private static final List<Column<Pet>> COLUMNS = List.of(
            Column.<Pet>of("NAME", Pet::name).toned(pet -> Tone.GOOD),
            Column.of("LEGS", Pet::legs),
            Column.narrow("NOTE", pet -> "short"),
            Column.wide("NOTE", pet -> "a longer note"));

    private static Table<Pet> table(boolean wide, boolean headers, boolean color) {
        return new Table<>(COLUMNS, new TextStyle(wide, headers, color));
    }

    private static <T> String render(Table<T> table, List<T> rows) {
        StringBuilder text = new StringBuilder();
        table.render(rows, text::append);
        return text.toString();
    }

    @Test
    void longValueWidensNoColumn() {
        Table<String> table = new Table<>(
                List.of(
                        Column.of("VALUE", text -> new StoredBytes(UTF_8.encode(text)).cell()),
                        Column.of("LENGTH", String::length)),
                new TextStyle(true, false, false));
        assertThat(render(table, List.of("\n".repeat(20_000), "abc", "")))
                .isEqualTo("\\x0a".repeat(20_000) + "  20000\nabc  3\n\"\"   0\n");
    }

    @Test
    void columnsAreAsWideAsTheirWidestCell() {
        assertThat(render(table(false, true, false), List.of(new Pet("ox", 4), new Pet("emu", 2))))
                .isEqualTo("""
                        NAME  LEGS  NOTE
                        ox    4     short
                        emu   2     short
                        """);
    }

    @Test
    void wideFormatReplacesNarrowColumns() {
        assertThat(render(table(true, false, false), List.of(new Pet("salamander", 4))))
                .isEqualTo("salamander  4  a longer note\n");
    }

    @Test
    void printsDashForNullOrEmptyCell() {
        assertThat(render(table(false, false, false), List.of(new Pet("", null))))
                .isEqualTo("-  -  short\n");
    }

    @Test
    void laterBatchesOmitHeadersAndKeepColumnWidths() {
        Table<Pet> table = table(false, true, false);
        assertThat(render(table, List.of(new Pet("elephant", 4))))
                .isEqualTo("NAME      LEGS  NOTE\nelephant  4     short\n");
        assertThat(render(table, List.of(new Pet("ox", 4)))).isEqualTo("ox        4     short\n");
        assertThat(render(table, List.of())).isEmpty();
    }

    @Test
    void coloursDoNotShiftColumns() {
        assertThat(render(table(false, false, true), List.of(new Pet("ox", 4), new Pet("emu", 2))))
                .isEqualTo("\033[32mox\033[0m   4  short\n\033[32memu\033[0m  2  short\n");
    }

    @Test
    void measuresWidthInTerminalColumns() {
        assertThat(render(table(false, false, false), List.of(new Pet("🦔", 4), new Pet("ox", 4))))
                .isEqualTo("🦔  4  short\nox  4  short\n");
        assertThat(List.of(
                        "猫", "한", "Ａ", "✅", "e\u0301e", "👩\u200d💻", "👍🏽", "🇩🇪", "ｶﾅ", "→ü"))
                .allSatisfy(text -> assertThat(DisplayWidth.of(text)).as(text).isEqualTo(2));
        assertThat(Text.start("猫".repeat(21))).isEqualTo("猫".repeat(20) + "...");
    }
}
