package io.raftctl.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests reading the fields of a JSON object with {@link JsonFields}. */
class JsonFieldsTest {
    @Test
    void readsEveryTypeThatJsonWrites() {
        String text = Json.object(json -> json.put("text", "a\"\u00e9\n")
                .put("none", (String) null)
                .put("number", Long.MAX_VALUE)
                .put("noNumber", (Long) null)
                .put("flag", true)
                .object("member", () -> json.put("deep", 3L))
                .nothing("noMember")
                .array("objects", List.of(1L, 2L), (item, n) -> item.put("n", n))
                .strings("strings", List.of("x", "y")));
        JsonFields parsed = JsonFields.of(text);
        assertThat(parsed.number("schema")).isEqualTo(1);
        assertThat(parsed.string("text")).isEqualTo("a\"\u00e9\n");
        assertThat(parsed.stringOrNull("none")).isNull();
        assertThat(parsed.number("number")).isEqualTo(Long.MAX_VALUE);
        assertThat(parsed.numberOrNull("noNumber")).isNull();
        assertThat(parsed.numberOrNull("number")).isEqualTo(Long.MAX_VALUE);
        assertThat(parsed.bool("flag")).isTrue();
        assertThat(parsed.member("member").number("deep")).isEqualTo(3);
        assertThat(parsed.isNull("noMember")).isTrue();
        assertThat(parsed.objects("objects").stream().map(o -> o.number("n")))
                .containsExactly(1L, 2L);
        assertThat(parsed.isNull("objects")).isFalse();
        assertThat(parsed.strings("strings")).containsExactly("x", "y");
    }

    private record Item(long size) {}

    private record Box(
            String name,
            @Nullable Long limit,
            boolean open,
            Instant time,
            Item first,
            @Nullable List<Item> items,
            List<String> tags) {}

    private static final String BOX = """
            {"schema":1,"name":"<a>","limit":null,"open":true,"time":"1970-01-01T00:00:01.000Z",\
            "first":{"size":1},"items":[{"size":2}],"tags":["x"]}""";

    @Test
    void bindsRecords() {
        Box box = new Box(
                "<a>",
                null,
                true,
                Instant.ofEpochSecond(1),
                new Item(1),
                List.of(new Item(2)),
                List.of("x"));
        assertThat(Json.object(json -> json.fields(box))).isEqualTo(BOX);
        assertThat(JsonFields.of(BOX).as(Box.class)).isEqualTo(box);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "limit":null,  | ''            | field 'limit' is missing
            "open":true,   | ''            | field 'open' is missing
            {"size":2}     | {}            | field 'size' is missing
            "<a>"          | null          | field 'name' has the wrong type
            true           | "true"        | field 'open' has the wrong type
            {"size":1}     | {"size":1.5}  | field 'size' has the wrong type
            {"size":1}     | null          | field 'first' has the wrong type
            {"size":2}     | null          | field 'items' has the wrong type
            ["x"]          | [null]        | field 'tags' has the wrong type
            01T            | '01 '         | field 'time' is not a time: '1970-01-01 00:00:01.000Z'
            """)
    void namesTheFieldThatDoesNotFitTheRecord(String intact, String damaged, String message) {
        assertThatThrownBy(() -> JsonFields.of(BOX.replace(intact, damaged)).as(Box.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void rejectsMissingMembersWrongTypesAndNonObjects() {
        JsonFields parsed =
                JsonFields.of("{\"a\":1.5,\"b\":{},\"c\":[1,{}],\"d\":null,\"e\":1e99}");
        List<Consumer<JsonFields>> wrong = List.of(
                p -> p.string("a"),
                p -> p.number("a"),
                p -> p.bool("a"),
                p -> p.member("a"),
                p -> p.objects("a"),
                p -> p.string("b"),
                p -> p.objects("c"),
                p -> p.strings("c"),
                p -> p.string("d"),
                p -> p.member("d"),
                p -> p.number("e"),
                p -> p.stringOrNull("f"));
        for (Consumer<JsonFields> getter : wrong) {
            assertThatThrownBy(() -> getter.accept(parsed))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("field '");
        }
        for (String text : List.of("", "[]", "1", "{", "null", "{\"a\":1} x")) {
            assertThatThrownBy(() -> JsonFields.of(text))
                    .as(text)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("not a JSON object");
        }
    }
}
