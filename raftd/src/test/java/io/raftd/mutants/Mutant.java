package io.raftd.mutants;

import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A deliberate bug that the tests must detect. It is stored as a diff against the production code.
 *
 * @param name the name of the diff file. The name starts with an id such as S01, which identifies
 *     the requirement (acceptance case) that the bug violates.
 * @param fault a description of the bug
 * @param killers the tests that should fail. Each has the form {@code package.Class} or
 *     {@code package.Class#method}, without the prefix {@code io.raftd} or {@code io.raftctl}.
 */
public record Mutant(String name, String fault, List<String> killers, List<Diff> diffs) {
    private static final Path TOP = Path.of("..").toAbsolutePath().normalize();
    private static final Path DIRECTORY = Path.of("src/test/resources/mutants");
    private static final String KILLERS = "Killed by:";

    /**
     * Matches the paths of source files that the simulator does not run. These files handle
     * sockets, framing and real disk access.
     */
    private static final Pattern UNSIMULATED = Pattern.compile(
            ".*/(transport|server|security|protocol|client)/.*|.*/DiskFiles\\.java");

    private static final JavaCompiler COMPILER =
            Objects.requireNonNull(ToolProvider.getSystemJavaCompiler(), "needs a JDK");

    /** All compilations share this file manager, because it caches the contents of the jars. */
    private static final StandardJavaFileManager FILES =
            COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8);

    /** Returns all mutants of the module under test, sorted by name. */
    public static List<Mutant> all() {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().map(Mutant::read).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the mutants that the user has asked for. {@code -Dmutant=S01} selects by the start of
     * the name. {@code -Dmutants.since=COMMIT} selects those that have changed since, or whose
     * files or named tests have.
     */
    public static List<Mutant> selected() {
        String prefix = System.getProperty("mutant", "");
        if (!prefix.isEmpty()
                && git("ls-files", "-co", "*/" + DIRECTORY + "/" + prefix + "*").isEmpty()) {
            throw new IllegalArgumentException(
                    "-Dmutant=" + prefix + ": no name in " + DIRECTORY + " begins so");
        }
        String base = System.getProperty("mutants.since");
        Set<String> changed = new HashSet<>();
        if (base != null) {
            changed.addAll(git("diff", "--name-only", base, "--"));
            changed.addAll(git("ls-files", "-o", "--exclude-standard"));
        }
        return all().stream()
                .filter(m -> m.name.startsWith(prefix) && (base == null || m.touches(changed)))
                .toList();
    }

    private static List<String> git(String... words) {
        Ended git = Subprocess.of("git").with(words).in(TOP).mergeErrors().run();
        if (git.exit() != 0) {
            throw new IllegalArgumentException("git " + String.join(" ", words) + ": " + git.out());
        }
        return git.out().lines().toList();
    }

    /** Returns whether one of the files is this mutant, a source that it changes, or its test. */
    boolean touches(Set<String> files) {
        List<String> own = new ArrayList<>(changedSources().keySet());
        own.add("/" + name + ".diff");
        killers.forEach(test -> own.add("/" + test.split("#", -1)[0].replace('.', '/') + ".java"));
        return files.stream().anyMatch(file -> own.stream().anyMatch(file::endsWith));
    }

    /**
     * Returns the new text of each file that this mutant changes, in the packages that it names.
     */
    Map<String, String> changedSources() {
        Map<String, List<String>> sources = new TreeMap<>();
        diffs.forEach(diff -> sources.putAll(readPackage(diff.file())));
        Set<String> changed = new HashSet<>();
        diffs.forEach(diff -> changed.addAll(diff.applyTo(sources)));
        return changed.stream()
                .collect(Collectors.toMap(
                        file -> file,
                        file -> String.join("\n", Objects.requireNonNull(sources.get(file)))));
    }

    private static Map<String, List<String>> readPackage(String file) {
        Map<String, List<String>> sources = new TreeMap<>();
        try (Stream<Path> files = Files.list(TOP.resolve(file).resolveSibling(""))) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                sources.put(
                        TOP.relativize(each).toString(), new ArrayList<>(Files.readAllLines(each)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sources;
    }

    private static Mutant read(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            String name = file.getFileName().toString().replace(".diff", "");
            String head = String.join(" ", lines.subList(0, Diff.start(lines)));
            int killers = head.indexOf(KILLERS);
            if (killers < 0) {
                throw new IllegalArgumentException(name + ": no line begins with " + KILLERS);
            }
            return new Mutant(
                    name,
                    head.substring(0, killers).strip(),
                    List.of(head.substring(killers + KILLERS.length()).strip().split("[, ]+")),
                    Diff.parse(lines));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the simulator runs any of the changed files. */
    boolean isSimulated() {
        return diffs.stream().anyMatch(d -> !UNSIMULATED.matcher(d.file()).matches());
    }

    /** Compiles the mutated sources against the current class path. */
    public void compileTo(Path classes) {
        String errors = compile(changedSources(), classes);
        if (errors != null) {
            throw new IllegalArgumentException("does not compile: " + errors);
        }
    }

    /**
     * Compiles all mutants, and returns the errors of each that fails. Starting the compiler costs
     * more than a file does, so mutants that change different files share a compilation.
     */
    public static List<String> compileAll(Path classes) {
        List<String> problems = new ArrayList<>();
        Map<Mutant, Map<String, String>> waiting = new LinkedHashMap<>();
        all().forEach(mutant -> waiting.put(mutant, mutant.changedSources()));
        while (!waiting.isEmpty()) {
            List<Mutant> batch = new ArrayList<>();
            Map<String, String> sources = new TreeMap<>();
            waiting.forEach((mutant, own) -> {
                if (Collections.disjoint(sources.keySet(), own.keySet())) {
                    batch.add(mutant);
                    sources.putAll(own);
                }
            });
            batch.forEach(waiting::remove);
            if (compile(sources, classes) != null) {
                for (Mutant mutant : batch) {
                    String errors = compile(mutant.changedSources(), classes);
                    if (errors != null) {
                        problems.add(mutant + ": " + errors);
                    }
                }
            }
        }
        return problems;
    }

    /** Compiles texts, which are by the names of their files. Returns the errors, or null. */
    private static synchronized @Nullable String compile(Map<String, String> texts, Path classes) {
        List<JavaFileObject> sources = new ArrayList<>();
        texts.forEach((file, text) -> sources.add(new Source(TOP.resolve(file).toUri(), text)));
        try {
            FILES.setLocation(
                    StandardLocation.CLASS_OUTPUT,
                    List.of(Files.createDirectories(classes).toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        StringWriter diagnostics = new StringWriter();
        List<String> options = List.of("-nowarn", "-proc:none");
        return COMPILER.getTask(diagnostics, FILES, null, options, null, sources)
                        .call()
                ? null
                : diagnostics.toString();
    }

    @Override
    public String toString() {
        return name;
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(URI uri, String text) {
            super(uri, Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }
}
