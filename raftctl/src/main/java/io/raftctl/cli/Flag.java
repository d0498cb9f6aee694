package io.raftctl.cli;

/** An option without a value, which {@link Syntax#flag} declares. */
public final class Flag {
    private final Option<Boolean> option;

    Flag(Option<Boolean> option) {
        this.option = option;
    }

    public boolean isSet() {
        return option.get() != null;
    }

    /** Makes the flag available to all subcommands. */
    Flag inherited() {
        option.inherited();
        return this;
    }

    /** Sets this flag if that of an enclosing command line is set. */
    void inherit(Flag outer) {
        option.inherit(outer.option.get());
    }
}
