package io.raftctl.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.RequiredPrograms;
import io.raftd.testing.Subprocess;
import io.raftd.text.ShellWord;
import io.raftd.text.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a suggested command means the same in every shell that a user pastes it into. */
@Tag("slow")
class PastedAdviceTest {
    private static final String CHARACTERS = "aé07 '\"\\$`(){}[]*?~=%#!;&|-\t\n\r\033\u202e";

    @TempDir
    Path directory;

    private String echo(String shell, List<String> words) throws IOException {
        RequiredPrograms.needs(shell);
        String line = words.stream().map(ShellWord::of).collect(joining(" "));
        assertThat(TerminalText.escape(line)).isEqualTo(line);
        Path script = Files.writeString(directory.resolve("script"), "printf '<%s>' " + line);
        return Subprocess.of(shell, script.toString())
                .in(directory)
                .env("HOME", directory.toString())
                .env("LC_ALL", "C.UTF-8")
                .mergeErrors()
                .run()
                .out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh", "bash", "zsh", "fish"})
    void shellReadsEachWordBack(String shell) throws IOException {
        List<String> words = new ArrayList<>(List.of("", "=ls", "%self", "a\\';echo b;#", "-\t"));
        Random random = new Random(39);
        while (words.size() < 200) {
            String word = random.ints(1 + random.nextInt(6), 0, CHARACTERS.length())
                    .mapToObj(at -> CHARACTERS.substring(at, at + 1))
                    .collect(joining());
            if (!word.endsWith("\n") || shell.equals("bash") || shell.equals("zsh")) {
                words.add(word);
            }
        }
        assertThat(echo(shell, words)).isEqualTo("<" + String.join("><", words) + ">");
    }
}
