package io.raftctl.dashboard.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.input.DefaultKeyDecodingProfile;
import com.googlecode.lanterna.input.InputDecoder;
import com.googlecode.lanterna.input.KeyType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import org.junit.jupiter.api.Test;

class WholeMouseReportsTest {
    @Test
    void reportThatComesInTwoPartsIsNoKey() throws IOException {
        InputStream parts = new SequenceInputStream(
                new ByteArrayInputStream("\033[Ma".getBytes(UTF_8)),
                new ByteArrayInputStream("qRj".getBytes(UTF_8)));
        InputDecoder decoder =
                new InputDecoder(new InputStreamReader(new WholeMouseReports(parts), UTF_8));
        decoder.addProfile(new DefaultKeyDecodingProfile());

        assertThat(decoder.getNextCharacter(true).getKeyType()).isEqualTo(KeyType.MouseEvent);
        assertThat(decoder.getNextCharacter(true).getCharacter()).isEqualTo('j');
    }
}
