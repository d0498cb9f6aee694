package io.raftctl.dashboard.ui;

import static io.raftctl.dashboard.FakeKeyReader.branch;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.googlecode.lanterna.TerminalPosition;
import com.googlecode.lanterna.input.KeyType;
import com.googlecode.lanterna.input.MouseAction;
import com.googlecode.lanterna.input.MouseActionType;
import io.raftctl.dashboard.FakeKeyReader;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the walk through the tree of keys, and with it sorting and the mouse. */
class KeysViewTest {
    private final FakeKeyReader keys = new FakeKeyReader();
    private final PollFixture cluster = new PollFixture(3);
    private final TestScreen screen = new TestScreen(
                    new Dashboard(TestScreen.plain(), new FakeActionRunner(), keys, null), 100, 24)
            .on(cluster.poll());

    private String answered() {
        keys.answer(screen::on);
        return screen.text();
    }

    private String selected() {
        return screen.lines().stream()
                .filter(line -> line.contains("▸"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void readsOnlyOnRequestAndComesBackToTheSameRow() {
        assertThat(keys.requests).isZero();
        assertThat(screen.type("8").text()).contains("adding up");
        assertThat(answered()).contains("53,652 keys and values, 414 MiB");
        screen.on(cluster.pass(1000).poll()).type("18j").press(KeyType.Enter);
        assertThat(answered()).contains("Keys  orders/", "Cannot list the keys: no leader");

        screen.press(KeyType.Escape);

        assertThat(selected()).contains("orders/");
        assertThat(keys.requests).isEqualTo(2);
    }

    @Test
    void answerForABranchThatWasLeftIsDropped() {
        screen.type("8");
        answered();
        screen.press(KeyType.Enter, KeyType.Escape);
        assertThat(answered()).contains("orders/").doesNotContain("pods/");
    }

    @Test
    void showsAValueAsJsonTextOrHex() {
        screen.type("8");
        assertThat(answered()).doesNotContain("checkout");
        screen.type("G").press(KeyType.Enter);
        assertThat(answered())
                .contains(
                        "│   \"checkout\": true,",
                        "│     \"eu\",",
                        "\"x\": {}",
                        "8214 put   8190 put");

        keys.value = ByteString.copyFromUtf8("[note] a,  b\n\033]0;title\007");
        screen.type("r");
        assertThat(answered()).contains("[note] a,  b", "]0;title").doesNotContain("\033", "\007");

        keys.value = ByteString.fromHex("6b387300ff");
        screen.type("r");
        assertThat(answered()).containsPattern("0000 6b 38 73 00 ff +k8s\\.\\.");
        assertThat(screen.press(KeyType.Enter).text()).containsPattern("value +0000 6b");
    }

    @Test
    void hostileNamesStayText() {
        keys.tree.put("", List.of(branch("\033[2J\n\u202e/", 1, 1)));
        screen.type("8");
        assertThat(answered()).contains("[2J").doesNotContain("\033", "\u202e");
        screen.press(KeyType.Enter);
        assertThat(answered()).contains("[2J").doesNotContain("\033", "\u202e");
    }

    @Test
    void opensSortsAndFiltersAHundredThousandChildren() {
        keys.tree.put(
                "",
                IntStream.range(0, 100_000)
                        .mapToObj(i -> branch("user" + i + "/", i, 100_000 - i))
                        .toList());
        screen.type("8");
        answered();
        assertThat(selected()).contains("user0/");
        assertThat(screen.type("s").text()).contains("by keys");
        assertThat(selected()).contains("user99999/");
        screen.type("/user4242/");
        assertThat(selected()).contains("user4242/");
    }

    @Test
    void clickSelectsATabOrARowAndTheWheelMoves() {
        screen.click("8 Keys");
        answered();
        screen.click("orders/");
        assertThat(selected()).contains("orders/");
        screen.press(
                new MouseAction(MouseActionType.SCROLL_DOWN, 5, TerminalPosition.TOP_LEFT_CORNER));
        assertThat(selected()).contains("version");
    }
}
