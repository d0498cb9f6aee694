package io.raftctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftd.text.RawBytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that arguments are decoded as UTF-8 from the raw bytes of the process's command line. */
class Utf8ArgumentsTest {
    @Test
    void takesArgumentsFromEndOfProcessCommandLine() throws Exception {
        byte[] words = "java\0-cp\0x.jar\0Main\0put\0é\0\0".getBytes(UTF_8);
        assertThat(Utf8Arguments.last(3, words)).containsExactly("put", "é", "");
        assertThat(Utf8Arguments.last(0, words)).isEmpty();
    }

    @Test
    void keepsOtherBytesWhichOnlyAUsersCommandMayHave() {
        String word = Utf8Arguments.last(1, new byte[] {'a', 0, (byte) 0xff, 'b', 0})[0];
        assertThat(RawBytes.encode(word)).containsExactly(0xff, 'b');
        for (String line : List.of("kv put -- k %s", "lock %s -- true", "kv watch %s -- true")) {
            assertThat(new Cli().run(line.formatted(word).split(" ")).err())
                    .startsWith("raftctl: an argument is not valid UTF-8");
        }
    }

    @Test
    void returnsAsciiArgumentsUnchanged() throws Exception {
        String[] plain = {"kv", "get", "a"};
        assertThat(Utf8Arguments.asUtf8(plain)).isSameAs(plain);
    }
}
