package io.raftctl.dashboard.canvas;

import com.googlecode.lanterna.SGR;
import com.googlecode.lanterna.TextCharacter;
import com.googlecode.lanterna.TextColor;
import com.googlecode.lanterna.TextColor.ANSI;

import io.raftctl.cli.output.Tone;

/**
 * The colour and emphasis of text on the dashboard. Styles are named after their meaning. The text
 * must be understandable even without its style.
 */
public enum CellStyle {
    PLAIN(ANSI.DEFAULT),
    /** A heading. */
    STRONG(ANSI.DEFAULT),
    /**
     * Stale or secondary information, in a fixed grey that reads on dark and light backgrounds.
     * Some themes use bright black as their background.
     */
    FAINT(new TextColor.Indexed(243)),
    GOOD(ANSI.GREEN),
    WARNING(ANSI.YELLOW),
    BAD(ANSI.RED),
    /** The accent for the leader and for elections. */
    LEADER(ANSI.CYAN),
    /** The entries of a term in a log. Neither colour says anything about health. */
    ODD_TERM(ANSI.BLUE),
    EVEN_TERM(ANSI.MAGENTA),
    /** A label that must not be overlooked. */
    ALERT(ANSI.RED),
    /** The item that the next key press acts on. */
    SELECTED(ANSI.DEFAULT);

    // The colours that are used here are immutable.
    @SuppressWarnings("ImmutableEnumChecker")
    private final TextColor color;

    CellStyle(TextColor color) {
        this.color = color;
    }

    /**
     * Converts a {@link Tone} to a dashboard style. Tones select the colours in the output of
     * raftctl's other commands.
     */
    public static CellStyle of(Tone tone) {
        return switch (tone) {
            case GOOD -> GOOD;
            case WARNING -> WARNING;
            case BAD -> BAD;
            default -> PLAIN;
        };
    }

    /** Returns a blank cell in this style. Without colours, only bold and reverse video remain. */
    TextCharacter blank(boolean colored) {
        TextCharacter cell =
                TextCharacter.DEFAULT_CHARACTER.withForegroundColor(colored ? color : ANSI.DEFAULT);
        return switch (this) {
            case STRONG -> cell.withModifier(SGR.BOLD);
            case ALERT -> cell.withModifier(SGR.BOLD).withModifier(SGR.REVERSE);
            case SELECTED -> cell.withModifier(SGR.REVERSE);
            case WARNING, BAD -> colored ? cell : cell.withModifier(SGR.BOLD);
            case PLAIN, FAINT, GOOD, LEADER, ODD_TERM, EVEN_TERM -> cell;
        };
    }
}
