package io.raftd.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.keys.KeyRange;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccountsFormatTest {
    private static final String HEX = "0000000000000005" + "0000000000000004" + "01" + "0000000107"
            + "00000001" + "0000000175" + "00000000" + "0000000000000002" + "00000001"
            + "0000000172"
            + "00000001" + "0000000172" + "00000001" + "01" + "0000000161" + "0000000162";

    @Test
    void formatNeverChanges() {
        var write = new Permission(Permission.Type.WRITE, KeyRange.prefix(new byte[] {'a'}));
        Accounts accounts = new Accounts(
                5,
                4,
                true,
                new byte[] {7},
                Map.of("u", new User(List.of("r"), "", 2)),
                Map.of("r", List.of(write)));
        assertThat(HexFormat.of().formatHex(accounts.encoded())).isEqualTo(HEX);
        Accounts.Grants grants = AccountsFormat.decode(accounts.encoded()).grantsOf("u");
        assertThat(grants.writable().covers(write.keys())).isTrue();
        assertThat(grants.readable().isEmpty()).isTrue();
    }

    @Test
    void damageIsRefusedOrGivesOtherAccounts() {
        byte[] good = HexFormat.of().parseHex(HEX);
        for (int at = 0; at < good.length; at++) {
            byte[] cut = Arrays.copyOf(good, at);
            assertThatIllegalArgumentException().isThrownBy(() -> AccountsFormat.decode(cut));
            byte[] damaged = good.clone();
            damaged[at] ^= (byte) 0xc0;
            try {
                assertThat(AccountsFormat.decode(damaged).encoded()).isEqualTo(damaged);
            } catch (IllegalArgumentException refused) {
                assertThat(refused.getMessage()).isNotEmpty();
            }
        }
    }
}
