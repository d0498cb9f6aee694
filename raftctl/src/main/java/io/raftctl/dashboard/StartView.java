package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;
import io.raftd.units.Quantities;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The values of {@code --view}, in the order of the dashboard's tabs. */
enum StartView {
    OVERVIEW,
    ELECTIONS,
    NETWORK,
    LOG,
    EVENTS,
    SPEED,
    LOCKS,
    KEYS,
    CLIENTS,
    SNAPSHOTS;

    /** Returns the position among the tabs, from 0. */
    int index() {
        return List.of(values()).indexOf(this);
    }

    /** Returns the digit that opens the view. */
    int number() {
        return (index() + 1) % 10;
    }

    /** Parses a view's name, or the digit that opens it. */
    static StartView parse(String typed) {
        String word = TypedText.strip(typed);
        long number = word.matches("[-+]?[0-9].*") ? Quantities.integer(word) : -1;
        List<String> choices = new ArrayList<>();
        for (StartView view : values()) {
            if (view.number() == number || view.name().equalsIgnoreCase(word)) {
                return view;
            }
            choices.add(view.name().toLowerCase(Locale.ROOT));
        }
        throw Failure.usage("--view " + typed
                        + " is invalid: it must be a view name or a number from 0 to 9")
                .withNext(Phrases.or(choices));
    }
}
