package io.raftd.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks which characters are escaped before they reach a terminal. */
class TerminalTextTest {
    @Test
    void escapesControlCharacters() {
        assertThat(TerminalText.escape("\033[2J\n\u009b" + Character.toString(0x202e)))
                .isEqualTo("\\x1b[2J\\x0a\\xc2\\x9b\\xe2\\x80\\xae");
    }

    @Test
    void keepsBackslashesAndJoinersInEmoji() {
        assertThat(TerminalText.escape("C:\\x 👩\u200d💻")).isEqualTo("C:\\x 👩\u200d💻");
        assertThat(TerminalText.escape("n\u200d1")).isEqualTo("n\\xe2\\x80\\x8d1");
    }
}
