package io.raftctl.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.dashboard.canvas.TimeAxis;
import io.raftctl.dashboard.model.Role;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how changes of role become the cells of a lane. */
class LanesTest {
    private static final TimeAxis TEN_SECONDS = new TimeAxis(9_999, 10_000, 10);

    /** Each change is a role's initial and a time, such as "L2500". */
    private static String lane(String... changes) {
        List<Role.Change> parsed = Stream.of(changes)
                .map(text -> new Role.Change(
                        "n1",
                        Long.parseLong(text.substring(1)),
                        Stream.of(Role.values())
                                .filter(role -> role.name().charAt(0) == text.charAt(0))
                                .findFirst()
                                .orElseThrow()))
                .toList();
        return Stream.of(Lanes.cells(parsed, TEN_SECONDS))
                .map(role -> role.name().substring(0, 1))
                .collect(Collectors.joining());
    }

    @Test
    void roleLastsUntilTheNextChange() {
        assertThat(lane("F2000", "L5000")).isEqualTo("UUFFFLLLLL");
        assertThat(lane("L-90000", "F-80000")).isEqualTo("FFFFFFFFFF");
    }

    @Test
    void changeShorterThanACellStillGetsOne() {
        assertThat(lane("F0", "C5100", "L5101")).isEqualTo("FFFFCLLLLL");
        assertThat(lane("F0", "D5100", "F5200")).isEqualTo("FFFFDFFFFF");
        assertThat(lane("F0", "C9100", "L9101", "D9200")).isEqualTo("FFFFFFFCLD");
    }

    @Test
    void briefRoleNeverTakesTheOnlyCellOfAnother() {
        assertThat(lane("F0", "L4000", "C5100", "F5200")).isEqualTo("FFFFLFFFFF");
        assertThat(lane("F0", "D3000", "C5100", "L5200", "F5300")).isEqualTo("FFFDLFFFFF");
    }
}
