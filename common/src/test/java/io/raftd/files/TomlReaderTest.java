package io.raftd.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.text.InvalidInputException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tomlj.Toml;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlTable;

/** Checks that the TOML reader agrees with a TOML library. */
class TomlReaderTest {
    private static final String SAMPLE = String.join(
            "\n",
            "# comment",
            "a = \"x # \\\"y\\\" \\t \\u00e9 \\U0001F600\" # comment",
            "'b c' = 'C:\\d'",
            "empty = ''",
            "list = [ # first",
            "  \"one\",",
            "  'two', ]",
            "numbers = [1_000, -2, +3, 0x1f, 0o17, 0b11]",
            "long = \"\"\"",
            "p \\",
            "   q\"\"\"\"",
            "raw = '''it's'''",
            "dotted . key = true",
            "inline = { dir = '/b', keep = 2 }",
            "[ roles ]",
            "\"CN=a.b\" = 'admin'",
            "[x.\"y.z\"]",
            "none = []",
            "");

    private static Object plain(Object value) {
        if (value instanceof TomlValue own) {
            return plain(own.content() == null ? own.table() : own.content());
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new HashMap<>();
            map.forEach((key, item) -> copy.put(key, plain(item)));
            return copy;
        }
        return value instanceof TomlTable table
                ? plain(table.toMap())
                : value instanceof TomlArray array ? array.toList() : value;
    }

    @Test
    void agreesWithTheLibraryOnEveryPrefixOfASample() {
        assertThat(Toml.parse(SAMPLE).errors()).isEmpty();
        for (int end = 0; end <= SAMPLE.length(); end++) {
            String text = SAMPLE.substring(0, end);
            TomlParseResult expected = Toml.parse(text);
            if (expected.hasErrors()) {
                assertThatThrownBy(() -> TomlReader.parse("f", text), "%s", text)
                        .isInstanceOf(InvalidInputException.class);
            } else {
                assertThat(plain(TomlReader.parse("f", text))).as(text).isEqualTo(plain(expected));
            }
        }
    }

    @Test
    void readsWhatTheLibraryReadsAfterAnyTypo() {
        for (int at = 0; at < SAMPLE.length(); at++) {
            for (String typo : List.of("", " ", "\n", "#", "\"", "'", ".", "0")) {
                String text = SAMPLE.substring(0, at) + typo + SAMPLE.substring(at + 1);
                TomlParseResult expected = Toml.parse(text);
                if (!expected.hasErrors()) {
                    assertThat(plain(TomlReader.parse("f", text)))
                            .as(text)
                            .isEqualTo(plain(expected));
                }
            }
        }
    }

    @Test
    void takesAnUnderscoreOnlyBetweenTwoDigits() {
        for (String number : List.of("1__0", "1_", "_1", "1_.5", "1_e3", "0x_f", "0b_1")) {
            assertThatThrownBy(() -> TomlReader.parse("f", "a = " + number))
                    .hasMessage("f:1: the value " + number + " needs quotes");
        }
        String valid = "a = [1_0, 0xa_f, 1_0.2_5]";
        assertThat(plain(TomlReader.parse("f", valid))).isEqualTo(plain(Toml.parse(valid)));
    }

    @Test
    void refusesATableWithTwoHeaders() {
        assertThatThrownBy(() -> TomlReader.parse("f", "[a.b]\n[a]\n[c]\n[ 'a' ]"))
                .hasMessage("f:4: [a] is already at line 2");
    }

    @Test
    void limitsNesting() {
        assertThatThrownBy(() -> TomlReader.parse("f", "\na = " + "[".repeat(100_000)))
                .hasMessage("f:2: the value is nested too deeply");
    }

    @Test
    void namesCharactersThatWerePastedFromAWebPage() {
        Map.of(
                        "a =\u00a01", "a no-break space",
                        "a\u00a0= 1", "a no-break space",
                        "a = \u201cb\u201d", "curly quotes",
                        "a = 1\u200b", "the invisible character U+200B")
                .forEach((text, cause) -> assertThatThrownBy(() -> TomlReader.parse("f", text))
                        .hasMessage("f:1: the line contains " + cause));
    }
}
