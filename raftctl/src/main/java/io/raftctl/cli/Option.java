package io.raftctl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.IGetter;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/**
 * An option or a positional parameter that the user may omit, and its value. {@link Syntax} creates
 * it, and the methods that return a {@link Value} finish its declaration in another way.
 */
public final class Option<T> {
    private final List<String> names = new ArrayList<>();
    private final String label;
    private final Class<T> type;
    private final Function<String, T> parser;
    private String about;
    private Binding typed = new Binding();
    private @Nullable T fallback;
    private boolean required;
    private boolean repeatable;
    private boolean pairs;
    private boolean commaSeparated;
    private boolean inherited;
    private boolean narrowing;
    private boolean offline;

    Option(String usage, Class<T> type, Function<String, T> parser, String about) {
        List<String> words = new ArrayList<>();
        for (String word : usage.split(" ", -1)) {
            (word.startsWith("-") ? names : words).add(word);
        }
        this.label = String.join(" ", words);
        this.type = type;
        this.parser = parser;
        this.about = about;
    }

    /** Returns the value, or null if there is none. */
    public @Nullable T get() {
        return isTyped() ? type.cast(typed.value) : fallback;
    }

    /** Returns whether the value is from this command line, and not from {@link #inherit}. */
    boolean isTyped() {
        return typed.value != null;
    }

    /** Sets the value that applies if the user types none, such as that of an enclosing line. */
    public void inherit(@Nullable T value) {
        fallback = value;
    }

    /** Replaces the value, as if the user had typed this one. */
    public void set(@Nullable T value) {
        typed.value = value;
        fallback = null;
    }

    /** Makes this option another spelling of that one. */
    void aliasOf(Option<T> other) {
        typed = other.typed;
    }

    /** Makes the option available to all subcommands. */
    public Option<T> inherited() {
        inherited = true;
        return this;
    }

    /**
     * Declares that the option limits what the verb works on. A verb that changes something then
     * refuses an empty value, which is usually a shell variable that was not set.
     */
    public Option<T> narrowing() {
        narrowing = true;
        return this;
    }

    /** Declares that with this option, the verb reads files in place of a cluster. */
    public Option<T> offline() {
        offline = true;
        return this;
    }

    /** Allows several values in one argument of a {@link #repeatable} option. */
    public Option<T> commaSeparated() {
        commaSeparated = true;
        return this;
    }

    public Value<T> required() {
        required = true;
        return new Value<>(this::present);
    }

    public Value<T> orElse(T defaultValue) {
        fallback = defaultValue;
        return new Value<>(this::present);
    }

    /** Allows any number of values. A parameter then takes all remaining arguments. */
    public Value<List<T>> repeatable() {
        repeatable = true;
        return new Value<>(this::all);
    }

    /** Works like {@link #repeatable}, but demands a value. */
    public Value<List<T>> oneOrMore() {
        required = true;
        return repeatable();
    }

    /** Works like {@link #repeatable}, but each occurrence of the option has two values. */
    public Value<List<T>> pairs() {
        pairs = true;
        return repeatable();
    }

    void about(String text) {
        about = text;
    }

    boolean hasName(String name) {
        return names.contains(name);
    }

    boolean isParameter() {
        return names.isEmpty();
    }

    boolean isOffline() {
        return offline;
    }

    /** Fails if the option is {@link #narrowing} and empty. */
    void checkNarrows() {
        if (narrowing
                && isTyped()
                && (repeatable ? all() : List.of(present())).stream().anyMatch(""::equals)) {
            // Without the option, the verb covers everything, so --force is not needed.
            throw Failure.usage(names.getLast() + " is empty")
                    .unchanged()
                    .withNext("give it a value, or omit " + names.getLast()
                            + " to include everything");
        }
    }

    OptionSpec toOptionSpec() {
        OptionSpec.Builder spec = OptionSpec.builder(names.toArray(new String[0]))
                .description(description())
                .required(required)
                .scopeType(inherited ? ScopeType.INHERIT : ScopeType.LOCAL)
                .hasInitialValue(false)
                .getter(typed)
                .setter(typed);
        if (label.isEmpty()) {
            return spec.type(boolean.class).arity("0").build();
        }
        return spec.paramLabel(label)
                .arity(pairs ? "2" : "1")
                .splitRegex(commaSeparated ? "," : "")
                .type(repeatable ? List.class : type)
                .auxiliaryTypes(type)
                .converters(new Converter<>(parser))
                .build();
    }

    PositionalParamSpec toParameterSpec(int index) {
        return PositionalParamSpec.builder()
                .description(description())
                .required(required)
                .hasInitialValue(false)
                .getter(typed)
                .setter(typed)
                .paramLabel(label)
                .index(index + (repeatable ? "..*" : ""))
                .arity((required ? "1" : "0") + (repeatable ? "..*" : "..1"))
                .type(repeatable ? List.class : type)
                .auxiliaryTypes(type)
                .converters(new Converter<>(parser))
                .build();
    }

    /** Picocli treats the description as a format string. */
    private String description() {
        return about.strip().replace('\n', ' ').replace("%", "%%");
    }

    private T present() {
        return Objects.requireNonNull(get(), label);
    }

    // The cast is safe, because picocli fills the list with the results of the parser.
    @SuppressWarnings("unchecked")
    private List<T> all() {
        return typed.value == null ? List.of() : List.copyOf((List<T>) typed.value);
    }

    /** Stores a value for picocli. The casts are safe, because it reads back what it has stored. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static final class Binding implements IGetter, ISetter {
        private @Nullable Object value;

        @Override
        public <V> @Nullable V get() {
            return (V) value;
        }

        @Override
        public <V> @Nullable V set(V next) {
            Object former = value;
            value = next;
            return (V) former;
        }
    }

    private record Converter<T>(Function<String, T> parser) implements ITypeConverter<T> {
        @Override
        public T convert(String text) {
            return parser.apply(text);
        }
    }
}
