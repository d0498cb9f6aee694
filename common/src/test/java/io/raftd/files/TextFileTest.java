package io.raftd.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a text file is read as the same text, no matter how an editor saved the file. */
class TextFileTest {
    private static TextFile saved(String text, String charset) {
        return new TextFile(new ByteArrayInputStream(text.getBytes(Charset.forName(charset))), "f");
    }

    @Test
    void readsEveryEncodingAndLineEnd() throws IOException {
        String text = "größe\n\n上 😀\n";
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            for (String mark : List.of("", "\ufeff")) {
                for (String end : List.of("\n", "\r\n", "\r")) {
                    assertThat(saved(mark + text.replace("\n", end), charset).readAll())
                            .isEqualTo(text);
                }
            }
        }
    }

    @Test
    void readsLinesAcrossBuffersAndLeavesTheRest() throws IOException {
        for (int length = 8180; length < 8200; length++) {
            String line = "x".repeat(length) + "\ufffd";
            TextFile file = saved(line + "\r\nrest", "UTF-8");
            assertThat(file.readLine()).isEqualTo(line);
            assertThat(file.remainder()).hasContent("rest");
        }
    }

    @Test
    void readsLastLineWithoutLineEnd() throws IOException {
        TextFile file = saved("a\r\nb", "UTF-8");
        assertThat(file.readLine() + file.lineEnd()).isEqualTo("a\r\n");
        assertThat(file.readLine() + file.lineEnd()).isEqualTo("b");
        assertThat(file.readLine()).isNull();
    }

    @Test
    void namesTheLineThatUsesAnOldCodePage() {
        assertThatThrownBy(saved("a\ngröße\n", "windows-1252")::readAll)
                .hasMessage("f:2: the line is not valid UTF-8 text");
    }
}
