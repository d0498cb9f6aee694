package io.raftctl.cli;

import io.raftd.files.TypedPath;
import io.raftd.units.Quantities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.IGetter;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/**
 * The builder with which a verb (a raftctl command) declares its description, options, parameters
 * and examples. The result is picocli's model of the verb.
 *
 * <p>The type of an option or parameter determines how its value is parsed, and what tab completion
 * suggests.
 */
public final class Syntax {
    private final CommandSpec spec;
    private ArgGroupSpec.@Nullable Builder group;
    private int parameters;

    Syntax(CommandSpec spec) {
        this.spec = spec;
    }

    /** Builds picocli's model of a verb. */
    static CommandSpec of(Verb verb) {
        CommandSpec spec = CommandSpec.wrapWithoutInspection(verb);
        verb.describe(new Syntax(spec));
        return spec;
    }

    /**
     * Removes a global option from one verb, and starts the declaration of a new option with the
     * same name.
     */
    public static Option redefine(CommandSpec spec, String name) {
        spec.remove(spec.findOption(name));
        return new Syntax(spec).option(name);
    }

    /**
     * Sets the description at the top of the help. The first line also appears in lists of verbs.
     */
    public void about(String... lines) {
        spec.usageMessage().description(lines);
    }

    /** Sets the example command lines at the end of the help. */
    public void examples(String... lines) {
        spec.usageMessage().footer(lines);
    }

    /** Omits the verb from lists of verbs. This is for verbs that only programs call. */
    public void hidden() {
        spec.usageMessage().hidden(true);
    }

    /** Replaces the description of an option that is already declared. */
    public void redescribe(String name, String text) {
        OptionSpec option = spec.findOption(name);
        spec.remove(option);
        spec.addOption(option.toBuilder().description(text).build());
    }

    /**
     * Starts the declaration of an option. Finish it with {@code flag}, {@code takes} or
     * {@code takesAll}.
     */
    public Option option(String... names) {
        return new Option(this, names);
    }

    /** Starts the declaration of a required positional parameter. */
    public Parameter parameter(String label) {
        return new Parameter(this, label, String.valueOf(parameters++), "1");
    }

    /** Starts the declaration of an optional positional parameter. */
    public Parameter optionalParameter(String label) {
        return new Parameter(this, label, String.valueOf(parameters++), "0..1");
    }

    /**
     * Starts the declaration of all remaining parameters. The user must give at least
     * {@code minimum} values.
     */
    public Parameter parameters(String label, int minimum) {
        return new Parameter(this, label, parameters++ + "..*", minimum + "..*");
    }

    /**
     * Declares a group of options, of which the user must give exactly one. The callback
     * {@code members} declares the options.
     */
    public void oneOf(String heading, Consumer<Syntax> members) {
        ArgGroupSpec.Builder builder =
                ArgGroupSpec.builder().exclusive(true).multiplicity("1").heading(heading);
        group = builder;
        members.accept(this);
        group = null;
        spec.addArgGroup(builder.build());
    }

    private void add(ArgSpec arg) {
        if (group == null) {
            spec.add(arg);
        } else {
            group.addArg(arg);
        }
    }

    /** A builder for one option. */
    public static final class Option {
        private final Syntax syntax;
        private final OptionSpec.Builder option;

        private Option(Syntax syntax, String... names) {
            this.syntax = syntax;
            option = OptionSpec.builder(names).hasInitialValue(false);
        }

        /** Sets the placeholder that stands for the value in the help. */
        public Option label(String label) {
            option.paramLabel(label);
            return this;
        }

        /** Sets the description in the help. */
        public Option about(String text) {
            option.description(text);
            return this;
        }

        /** Makes the option mandatory. */
        public Option required() {
            option.required(true);
            return this;
        }

        /** Makes the option available to all subcommands. */
        public Option inherited() {
            option.scopeType(ScopeType.INHERIT);
            return this;
        }

        /** Allows several values in one argument, separated by this regular expression. */
        public Option split(String separator) {
            option.splitRegex(separator);
            return this;
        }

        /** Adds the option as a flag without a value. */
        public void flag(Consumer<Boolean> setter) {
            option.type(boolean.class).arity("0");
            bind(Binding.one(Boolean.class, setter));
        }

        /** Adds the option as a flag that prints the help. */
        void help() {
            syntax.add(option.type(boolean.class).arity("0").usageHelp(true).build());
        }

        /** Finishes the declaration. {@code setter} receives the parsed value. */
        public <T> void takes(Class<T> type, Consumer<T> setter) {
            takes(type, new TypeParser<>(type), setter);
        }

        /**
         * Finishes the declaration with a custom parser. {@code parser} rejects an invalid value by
         * throwing an {@code InvalidInputException}.
         */
        public <T> void takes(Class<T> type, Function<String, T> parser, Consumer<T> setter) {
            option.type(type).converters(new ParserAdapter<>(parser));
            bind(Binding.one(type, setter));
        }

        /**
         * Adds the option as repeatable. After each occurrence, {@code setter} receives all values
         * so far.
         */
        public <T> void takesAll(Class<T> type, Consumer<List<T>> setter) {
            option.type(List.class).auxiliaryTypes(type).converters(converter(type));
            bind(Binding.all(type, setter));
        }

        /** Like {@link #takesAll}, but each occurrence has two values. */
        public void takesPairs(Consumer<List<String>> setter) {
            option.arity("2");
            takesAll(String.class, setter);
        }

        private void bind(Binding binding) {
            syntax.add(option.getter(binding).setter(binding).build());
        }
    }

    /** A builder for one positional parameter. */
    public static final class Parameter {
        private final Syntax syntax;
        private final PositionalParamSpec.Builder parameter;

        private Parameter(Syntax syntax, String label, String index, String arity) {
            this.syntax = syntax;
            parameter = PositionalParamSpec.builder()
                    .paramLabel(label)
                    .index(index)
                    .arity(arity)
                    .required(!arity.startsWith("0"))
                    .hasInitialValue(false);
        }

        /** Sets the description in the help. */
        public Parameter about(String text) {
            parameter.description(text);
            return this;
        }

        /** Finishes the declaration. {@code setter} receives the parsed value. */
        public <T> void takes(Class<T> type, Consumer<T> setter) {
            takes(type, new TypeParser<>(type), setter);
        }

        /** Finishes the declaration with a custom parser. */
        public <T> void takes(Class<T> type, Function<String, T> parser, Consumer<T> setter) {
            parameter.type(type).converters(new ParserAdapter<>(parser));
            bind(Binding.one(type, setter));
        }

        /**
         * Adds the parameter as a list. Whenever the list grows, {@code setter} receives all values
         * so far.
         */
        public <T> void takesAll(Class<T> type, Consumer<List<T>> setter) {
            parameter.type(List.class).auxiliaryTypes(type).converters(converter(type));
            bind(Binding.all(type, setter));
        }

        private void bind(Binding binding) {
            syntax.add(parameter.getter(binding).setter(binding).build());
        }
    }

    /** Stores a value for picocli and forwards each new value to the verb. */
    private abstract static class Binding implements IGetter, ISetter {
        private @Nullable Object value;

        static <T> Binding one(Class<T> type, Consumer<T> setter) {
            return new Binding() {
                @Override
                void take(Object taken) {
                    setter.accept(type.cast(taken));
                }
            };
        }

        static <T> Binding all(Class<T> type, Consumer<List<T>> setter) {
            return new Binding() {
                @Override
                void take(Object taken) {
                    List<T> values = new ArrayList<>();
                    ((Collection<?>) taken).forEach(each -> values.add(type.cast(each)));
                    setter.accept(values);
                }
            };
        }

        abstract void take(Object taken);

        // The cast is safe, because picocli reads back the type that it stored.
        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        public <T> @Nullable T get() {
            return (T) value;
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> @Nullable T set(T taken) {
            Object former = value;
            value = taken;
            take(taken);
            return (T) former;
        }
    }

    /**
     * Returns the standard parser for a type. Use it for an option that is built directly with
     * picocli.
     */
    public static <T> ITypeConverter<T> converter(Class<T> type) {
        return new ParserAdapter<>(new TypeParser<>(type));
    }

    /** Parses a value by its declared type, for options and parameters without a custom parser. */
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

    private record ParserAdapter<T>(Function<String, T> parser) implements ITypeConverter<T> {
        @Override
        public T convert(String text) {
            return parser.apply(text);
        }
    }
}
