package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import io.raftctl.house.Sources.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Enforces the project's rules for names and documentation on all Java sources. */
class TidyTest {
    private static final Pattern BANNED_NAME =
            Pattern.compile(".*(Impl|Utils?|Helper|Manager)|(Abstract|Base)[A-Z].*");

    /**
     * Text that no source may contain. The literals are split so that this file passes the check.
     */
    private static final Pattern BANNED_TEXT = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX"
            + "X)\\b" + "|@Dis" + "abled\\b|\\bThread\\.sl" + "eep\\b|\\.printStack" + "Trace\\b");

    private static final Pattern TOP_LEVEL =
            Pattern.compile("\\..*|target|pom\\.xml|README\\.md|LICENSE.*"
                    + "|CONTRIBUTING\\.md|CHANGELOG\\.md|common|raftd|raftctl|completions|man");

    private static final Sources SOURCES = new Sources();
    private static final List<Declaration> TYPES =
            SOURCES.all().flatMap(TidyTest::declarations).toList();

    /** The declaration of a type. */
    private record Declaration(Source source, TreePath path) {
        Tree tree() {
            return path.getLeaf();
        }

        /** Returns the name, qualified by the enclosing declarations. */
        String name() {
            var names = new ArrayList<String>();
            path.forEach(tree -> {
                if (tree instanceof MethodTree method) {
                    names.add(0, method.getName().toString());
                } else if (tree instanceof ClassTree type) {
                    names.add(0, type.getSimpleName().toString());
                }
            });
            return String.join(".", names);
        }

        String where() {
            return source.path() + "#" + name();
        }

        /** Returns whether this type and all its enclosing types are public. */
        boolean isPublic() {
            return StreamSupport.stream(path.spliterator(), false).noneMatch(tree -> hides(tree));
        }

        private static boolean hides(Tree tree) {
            return tree instanceof MethodTree
                    || (tree instanceof ClassTree type
                            && !type.getModifiers().getFlags().contains(Modifier.PUBLIC));
        }
    }

    @Test
    void linesFitIn100Columns() {
        assertThat(SOURCES.all())
                .filteredOn(source -> source.lines().stream()
                        .anyMatch(line -> line.codePoints().count() > 100))
                .extracting(Source::path)
                .isEmpty();
    }

    @Test
    void typeNamesHaveNoVaguePrefixOrSuffix() {
        assertThat(TYPES.stream()
                        .filter(type -> BANNED_NAME
                                .matcher(((ClassTree) type.tree()).getSimpleName())
                                .matches()))
                .extracting(Declaration::where)
                .isEmpty();
    }

    @Test
    void packagesAreDescribedAndNullMarked() {
        assertThat(SOURCES.main()
                        .map(source -> source.directory().resolve("package-info.java"))
                        .distinct())
                .allSatisfy(info -> assertThat(Sources.ROOT.resolve(info))
                        .content()
                        .startsWith("/**")
                        .contains("@NullMarked"));
    }

    @Test
    void publicTypesAreDescribed() {
        assertThat(TYPES.stream().filter(type -> !type.source().isTest() && type.isPublic()))
                .filteredOn(type -> !isSentence(SOURCES.docComment(type.path())))
                .extracting(Declaration::where)
                .isEmpty();
    }

    @Test
    void sourcesHaveNoWorkMarkersSleepsOrDisabledTests() {
        assertThat(SOURCES.all()
                        .flatMap(source -> IntStream.range(0, source.lines().size())
                                .filter(i -> BANNED_TEXT
                                        .matcher(source.lines().get(i))
                                        .find())
                                .mapToObj(i -> "%s:%d: %s"
                                        .formatted(
                                                source.path(),
                                                i + 1,
                                                source.lines().get(i).strip()))))
                .isEmpty();
    }

    /** A step inside a string would reach raftctl as a part of the problem. */
    @Test
    void onlyAdviceJoinsAProblemAndItsSteps() {
        assertThat(SOURCES.main())
                .filteredOn(source -> source.lines().stream()
                        .anyMatch(line -> line.contains("; next: ") || line.contains("\" next: ")))
                .extracting(source -> source.path().getFileName().toString())
                .containsExactly("Advice.java");
    }

    @Test
    void onlyStoredMessagesAreTakenApart() {
        assertThat(SOURCES.main())
                .filteredOn(source -> source.lines().stream()
                        .anyMatch(line -> line.matches(".*WireText(\\.|::)\\w.*")))
                .extracting(source -> source.path().getFileName().toString().replace(".java", ""))
                .containsExactlyInAnyOrder("RecordedStatus", "RecordingCodec", "EventText");
    }

    @Test
    void unitTestsThatStartProgramsAreLeftOutOfTheQuickRun() {
        assertThat(SOURCES.all().filter(source -> source.path().toString().endsWith("Test.java")))
                .filteredOn(source -> source.lines().stream()
                        .anyMatch(line -> line.contains("Subprocess" + ".of(")))
                .filteredOn(
                        source -> source.lines().stream().noneMatch(line -> line.contains("@Tag(")))
                .extracting(Source::path)
                .isEmpty();
    }

    @Test
    void testsStartProgramsThroughSubprocess() {
        assertThat(SOURCES.all().filter(Source::isTest))
                .filteredOn(source -> source.lines().stream()
                        .anyMatch(line -> line.contains("new Process" + "Builder(")))
                .extracting(source -> source.path().getFileName().toString())
                .isSubsetOf("Subprocess.java");
    }

    @Test
    void rootDirectoryHoldsOnlyExpectedEntries() throws IOException {
        try (var entries = Files.list(Sources.ROOT)) {
            assertThat(entries.map(Path::getFileName).map(Path::toString))
                    .allSatisfy(name -> assertThat(name).matches(TOP_LEVEL));
        }
    }

    private static boolean isSentence(@Nullable String comment) {
        return comment != null && comment.contains(".") && !comment.strip().startsWith("@");
    }

    private static Stream<Declaration> declarations(Source source) {
        var declarations = Stream.<Declaration>builder();
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
                declarations.add(new Declaration(source, getCurrentPath()));
                return super.visitClass(type, null);
            }
        }.scan(source.unit(), null);
        return declarations.build();
    }
}
