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
    CLIENTS;

    int number() {
        return List.of(values()).indexOf(this) + 1;
    }

    /** Parses a view's name or number. */
    static StartView parse(String typed) {
        String word = TypedText.strip(typed);
        long number = word.matches("[-+]?[0-9].*") ? Quantities.integer(word) : 0;
        List<String> choices = new ArrayList<>();
        for (StartView view : values()) {
            if (view.number() == number || view.name().equalsIgnoreCase(word)) {
                return view;
            }
            choices.add(view.name().toLowerCase(Locale.ROOT));
        }
        throw Failure.usage("--view " + typed + " is not between 1 and " + choices.size()
                        + ", and not the name of a view")
                .withNext(Phrases.or(choices));
    }
}
