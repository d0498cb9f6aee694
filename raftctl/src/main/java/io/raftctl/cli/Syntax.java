package io.raftctl.cli;

import io.raftd.files.TypedPath;
import io.raftd.units.Quantities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options and parameters of a verb (a raftctl command). Each method declares one of them, and
 * returns the object that holds its value after parsing.
 *
 * <p>{@code usage} has the names of an option and the label of its value, as in {@code "-e
 * --endpoints HOST:PORT"}. A label alone declares a positional parameter. {@code about} is the
 * description in the help, whose line ends do not matter. The type of the value determines how it
 * is parsed, and what tab completion suggests.
 */
public final class Syntax {
    private final List<Option<?>> options = new ArrayList<>();
    private final List<Runnable> guards = new ArrayList<>();
    private final @Nullable String heading;
    private @Nullable Syntax alternatives;
    private @Nullable Syntax last;

    public Syntax() {
        this(null);
    }

    private Syntax(@Nullable String heading) {
        this.heading = heading;
    }

    /** Declares an option without a value. */
    public Flag flag(String names, String about) {
        return new Flag(option(names, Boolean.class, about));
    }

    public Option<String> text(String usage, String about) {
        return option(usage, String.class, about);
    }

    public Option<Path> path(String usage, String about) {
        return option(usage, Path.class, about);
    }

    /** Declares a duration, which must be positive. */
    public Option<Duration> duration(String usage, String about) {
        return option(usage, Duration.class, about);
    }

    public Option<Long> number(String usage, String about) {
        return option(usage, Long.class, about);
    }

    public Option<Integer> integer(String usage, String about) {
        return option(usage, Integer.class, about);
    }

    /** Declares a value of one of the types above, or of an enum. */
    public <T> Option<T> option(String usage, Class<T> type, String about) {
        return option(usage, type, new TypeParser<>(type), about);
    }

    /** Declares a value whose {@code parser} may throw an {@code InvalidInputException}. */
    public <T> Option<T> option(
            String usage, Class<T> type, Function<String, T> parser, String about) {
        Option<T> option = new Option<>(usage, type, parser, about);
        options.add(option);
        return option;
    }

    /** Returns the place to declare the options of which the user must give exactly one. */
    public Syntax oneOf(String heading) {
        alternatives = new Syntax(heading);
        return alternatives;
    }

    /** Returns the place to declare options that the help lists after all others. */
    public Syntax last() {
        if (last == null) {
            last = new Syntax();
        }
        return last;
    }

    /** Adds a check of the arguments that runs before the verb, if the verb changes something. */
    public void guard(Runnable check) {
        guards.add(check);
    }

    /** Replaces the description of an option that a shared class has declared. */
    public void redescribe(String name, String about) {
        options.stream()
                .filter(option -> option.hasName(name))
                .findAny()
                .orElseThrow()
                .about(about);
    }

    /** Puts these options in the place of the global options with the same names, for one verb. */
    public void redefineIn(CommandSpec spec) {
        for (Option<?> option : options) {
            OptionSpec own = option.toOptionSpec();
            OptionSpec global = spec.findOption(own.longestName());
            if (global != null) {
                spec.remove(global);
            }
            spec.add(own);
        }
    }

    void addTo(CommandSpec spec) {
        if (alternatives != null) {
            spec.addArgGroup(alternatives.toGroup());
        }
        for (Option<?> option : options) {
            spec.add(
                    option.isParameter()
                            ? option.toParameterSpec(spec.positionalParameters().size())
                            : option.toOptionSpec());
        }
        if (last != null) {
            last.addTo(spec);
        }
    }

    private ArgGroupSpec toGroup() {
        ArgGroupSpec.Builder group =
                ArgGroupSpec.builder().exclusive(true).multiplicity("1").heading(heading);
        for (Option<?> option : options) {
            group.addArg(option.toOptionSpec());
        }
        return group.build();
    }

    void checkGuards() {
        for (Option<?> option : options) {
            option.checkNarrows();
        }
        for (Runnable guard : guards) {
            guard.run();
        }
        if (last != null) {
            last.checkGuards();
        }
    }

    /** Returns whether a word is an option with which the verb reads files, and not a cluster. */
    boolean isOffline(String word) {
        return options.stream().anyMatch(option -> option.isOffline() && option.hasName(word))
                || last != null && last.isOffline(word);
    }

    /** Parses a value by its declared type. One class loads faster than a lambda for each type. */
    private record TypeParser<T>(Class<T> type) implements Function<String, T> {
        @Override
        public T apply(String text) {
            return type.cast(parse(text));
        }

        private Object parse(String text) {
            if (type == Path.class) return TypedPath.parse(text, "raftctl");
            if (type == Duration.class) return OptionValues.duration(text);
            if (type == Long.class) return Quantities.integer(text);
            if (type == Integer.class) return OptionValues.smallInteger(text);
            return type.isEnum() ? OptionValues.oneOf(type.getEnumConstants(), text) : text;
        }
    }
}
