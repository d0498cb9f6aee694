package io.raftctl.dashboard.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.TerminalPosition;
import com.googlecode.lanterna.input.DefaultKeyDecodingProfile;
import com.googlecode.lanterna.input.InputDecoder;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.input.MouseAction;
import com.googlecode.lanterna.input.MouseActionType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class WholeMouseReportsTest {
    @Test
    void clickFarToTheRightKeepsItsColumn() throws IOException {
        InputStream parts = new SequenceInputStream(
                new ByteArrayInputStream("\033[<0;1".getBytes(UTF_8)),
                new ByteArrayInputStream("50;2M\033[<65;1;1Mj".getBytes(UTF_8)));
        InputDecoder decoder =
                new InputDecoder(new InputStreamReader(new WholeMouseReports(parts), UTF_8));
        decoder.addProfile(new DefaultKeyDecodingProfile());
        decoder.addProfile(() -> List.of(new SgrMousePattern()));
        MouseAction click = (MouseAction) decoder.getNextCharacter(true);
        assertThat(click.getActionType()).isEqualTo(MouseActionType.CLICK_DOWN);
        assertThat(click.getButton()).isEqualTo(1);
        assertThat(click.getPosition()).isEqualTo(new TerminalPosition(149, 1));
        assertThat(((MouseAction) decoder.getNextCharacter(true)).getActionType())
                .isEqualTo(MouseActionType.SCROLL_DOWN);
        assertThat(decoder.getNextCharacter(true).getCharacter()).isEqualTo('j');
    }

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
