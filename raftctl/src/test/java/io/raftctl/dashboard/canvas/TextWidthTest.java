package io.raftctl.dashboard.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.graphics.BasicTextImage;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the dashboard's drawing primitives: text width, line wrapping, sparklines and clipping. */
class TextWidthTest {
    @Test
    void replacesUnprintableCharacters() {
        assertThat(TextWidth.clean("a\tb\u001b[2J", false)).isEqualTo("a\\x09b\\x1b[2J");
        assertThat(TextWidth.clean("\u202e", false)).isEqualTo("\\xe2\\x80\\xae");
        assertThat(TextWidth.clean("q\u0301\ud800", false)).isEqualTo("q??");
        assertThat(TextWidth.clean("\u1160\u1161 ✅⭐⚡", false)).isEqualTo("?? ???");
        assertThat(TextWidth.clean("e\u0301 日 😀", false)).isEqualTo("é 日 😀");
        assertThat(TextWidth.clean("é 日 😀 ~", true)).isEqualTo("? ? ? ~");
    }

    /**
     * The layout would break if {@link TextWidth} and the terminal library Lanterna disagreed on
     * the width of a string.
     */
    @Test
    void widthMatchesLanterna() {
        for (String text : List.of("abc", "日本", "é→…", "😀x", "한글", "\u0e01\u0e33", "\u202e\t")) {
            String clean = TextWidth.clean(text, false);
            int drawn = Arrays.stream(TextCharacter.fromString(clean))
                    .mapToInt(character -> character.isDoubleWidth() ? 2 : 1)
                    .sum();
            assertThat(TextWidth.width(clean)).as(text).isEqualTo(drawn);
        }
    }

    @Test
    void truncatesWithEllipsis() {
        assertThat(TextWidth.fit("abcdef", 6, "…")).isEqualTo("abcdef");
        assertThat(TextWidth.fit("abcdef", 5, "…")).isEqualTo("abcd…");
        assertThat(TextWidth.fit("abcdef", 5, "...")).isEqualTo("ab...");
        assertThat(TextWidth.fit("abcdef", 3, "...")).isEqualTo("abc");
        assertThat(TextWidth.fit("日本語", 5, "…")).isEqualTo("日本…");
        assertThat(TextWidth.fit("日本語", 4, "…")).isEqualTo("日…");
        assertThat(TextWidth.fit("日本語", 1, "…")).isEmpty();
    }

    @Test
    void wrapsBetweenWords() {
        assertThat(TextWidth.wrap("one two three", 8)).containsExactly("one two", "three");
        assertThat(TextWidth.wrap("abcdefgh ij", 5)).containsExactly("abcde", "fgh", "ij");
        assertThat(TextWidth.wrap("日本語", 4)).containsExactly("日本", "語");
        assertThat(TextWidth.wrap("ab", 0)).containsExactly("ab");
        assertThat(TextWidth.wrap("", 5)).containsExactly("");
    }

    @Test
    void sparklineScalesToGivenMaximum() {
        Canvas canvas = Canvas.of(new BasicTextImage(1, 1).newTextGraphics(), false, false);
        double[] values = {0, 1, 50, 100, Double.NaN, Double.POSITIVE_INFINITY};
        assertThat(Sparkline.of(canvas, values, 100)).isEqualTo("▁▁▄▇ ▇");
    }

    @Test
    void canvasClipsText() {
        BasicTextImage image = new BasicTextImage(10, 3);
        Canvas part = Canvas.of(image.newTextGraphics(), false, false).part(2, 1, 5, 1);
        part.put(0, 0, "longer than this", CellStyle.PLAIN);
        part.put(0, 1, "below", CellStyle.PLAIN);
        part.put(5, 0, "beside", CellStyle.PLAIN);
        part.put(-1, 0, "before", CellStyle.PLAIN);
        assertThat(image.toString().lines().skip(1).map(String::stripTrailing))
                .containsExactly("", "  long…", "");
    }

    @Test
    void partIsClippedToParentCanvas() {
        BasicTextImage image = new BasicTextImage(10, 3);
        Canvas all = Canvas.of(image.newTextGraphics(), false, false);
        assertThat(all.part(8, 2, 9, 9)).satisfies(part -> {
            assertThat(part.columns()).isEqualTo(2);
            assertThat(part.rows()).isEqualTo(1);
        });
        assertThat(all.part(20, 20, -3, 4).columns()).isZero();
        assertThat(all.below(7).rows()).isZero();
    }
}
