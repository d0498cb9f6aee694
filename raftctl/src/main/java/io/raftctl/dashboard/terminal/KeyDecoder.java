package io.raftctl.dashboard.terminal;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import io.raftctl.dashboard.model.UiEvent;

/** Keys as occasions. */
public final class KeyDecoder {
    private static final KeyStroke END = new KeyStroke(KeyType.EOF);

    private KeyDecoder() {}

    /** The key of a character. */
    public static UiEvent of(char character) {
        return new UiEvent.Pressed(new KeyStroke(character, false, false));
    }

    /** There will be no more keys. */
    static UiEvent end() {
        return new UiEvent.Pressed(END);
    }

    static boolean isEnd(UiEvent occasion) {
        return occasion instanceof UiEvent.Pressed pressed
                && pressed.key().getKeyType() == KeyType.EOF;
    }

    /** Whether it is Ctrl-C. */
    static boolean isInterrupt(UiEvent occasion) {
        return occasion instanceof UiEvent.Pressed pressed
                && pressed.key().getKeyType() == KeyType.Character
                && pressed.key().isCtrlDown()
                && pressed.key().getCharacter() == 'c';
    }
}
