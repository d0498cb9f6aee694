package io.raftctl.dashboard.ui;

import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.input.MouseAction;
import com.googlecode.lanterna.input.MouseActionType;

import io.raftctl.dashboard.canvas.Canvas;

import org.jspecify.annotations.Nullable;

/** Tells what an action of the mouse means on the screen that was drawn last. */
final class Mouse {
    private static final int LEFT_BUTTON = 1;

    private boolean on = true;
    private @Nullable Canvas screen;

    boolean isOn() {
        return on;
    }

    void toggle() {
        on = !on;
    }

    void drawn(Canvas canvas) {
        screen = canvas;
    }

    /** Returns the arrow key that a turn of the wheel stands for, or null. */
    static @Nullable KeyStroke arrow(MouseAction action) {
        return switch (action.getActionType()) {
            case SCROLL_UP -> new KeyStroke(KeyType.ArrowUp);
            case SCROLL_DOWN -> new KeyStroke(KeyType.ArrowDown);
            default -> null;
        };
    }

    /** Returns the tab or the row that is clicked, or null. */
    @Nullable
    Object clicked(MouseAction action) {
        return screen != null
                        && action.getActionType() == MouseActionType.CLICK_DOWN
                        && action.getButton() == LEFT_BUTTON
                ? screen.selectedAt(
                        action.getPosition().getColumn(), action.getPosition().getRow())
                : null;
    }
}
