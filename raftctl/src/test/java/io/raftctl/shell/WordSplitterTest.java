package io.raftctl.shell;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the raftctl shell splits and quotes words as POSIX sh does, but without expansion. */
class WordSplitterTest {
    private static List<String> words(String line) {
        WordSplitter.Split split = WordSplitter.split(line);
        assertThat(split.error()).as(line).isNull();
        return split.words();
    }

    @Test
    void splitsAtSpacesAndTabs() {
        assertThat(words("")).isEmpty();
        assertThat(words(" \t ")).isEmpty();
        assertThat(words("  kv\tput  a 1 ")).containsExactly("kv", "put", "a", "1");
    }

    @Test
    void handlesQuotesAndBackslashesLikeSh() {
        assertThat(words("'a b' \"c d\" e' f'\"g\"h")).containsExactly("a b", "c d", "e fgh");
        assertThat(words("'' \"\"")).containsExactly("", "");
        assertThat(words("'\\n' 'a\"b' \"it's\"")).containsExactly("\\n", "a\"b", "it's");
        assertThat(words("\"a\\\"b\\\\c\\$d\\`e\\fg\"")).containsExactly("a\"b\\c$d`e\\fg");
        assertThat(words("a\\ b \\' \\\\ \\#c")).containsExactly("a b", "'", "\\", "#c");
        assertThat(words("'a\nb' \"c\nd\"")).containsExactly("a\nb", "c\nd");
        assertThat(words("a\\\nb \\\nc \"d\\\ne\"")).containsExactly("ab", "c", "de");
    }

    @Test
    void hashStartsCommentOnlyAtStartOfWord() {
        assertThat(words("# all of it | 'too")).isEmpty();
        assertThat(words("kv get a#b # rest")).containsExactly("kv", "get", "a#b");
    }

    @Test
    void nothingIsExpanded() {
        assertThat(words("$HOME * ? ~ `x` {a,b} ! =")).hasSize(8).startsWith("$HOME", "*");
        assertThat(words("日本 é")).containsExactly("日本", "é");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '@',
            value = {"kv put a 'b!9!quote", "kv put \"b!7!quote", "kv put a\\!8!more"})
    void openQuoteOrTrailingBackslashNeedsMoreInput(String line, int at, String missing) {
        WordSplitter.SyntaxProblem error =
                requireNonNull(WordSplitter.split(line).error());
        assertThat(error.at()).isEqualTo(at);
        assertThat(error.missing()).isEqualTo(missing);
        assertThat(error.isIncomplete()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a | b", "a > b", "a;b", "a &", "a < b", "(a)"})
    void operatorsAreRefusedUnlessQuoted(String line) {
        WordSplitter.SyntaxProblem error =
                requireNonNull(WordSplitter.split(line).error());
        assertThat(error.message()).contains("is not supported in raftctl shell");
        assertThat(error.next()).contains("put it in quotes");
        assertThat(error.isIncomplete()).isFalse();
        assertThat(words("'" + line + "'")).containsExactly(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a", "a b", "it's", "\"q\"", "a\\b", "#x", "a#", "a|b;c", "$x`y", "é"})
    void quotingRoundTrips(String word) {
        for (char quote : new char[] {0, '\'', '"'}) {
            assertThat(words("x " + WordSplitter.quoted(word, quote, true)))
                    .containsExactly("x", word);
        }
    }
}
