package io.raftd.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.text.InvalidInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing and validation of endpoints and node ids. */
class EndpointTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:7001,127.0.0.1,7001",
        "node-1.example.com:1,node-1.example.com,1",
        "my_host:65535,my_host,65535",
        "[::1]:7001,::1,7001",
        "[fe80::1%2]:7001,fe80::1%2,7001",
        "[::ffff:10.0.0.1]:7001,::ffff:10.0.0.1,7001"
    })
    void parsesAndFormats(String text, String host, int port) {
        Endpoint endpoint = Endpoint.parse(text);
        assertThat(endpoint).isEqualTo(new Endpoint(host, port));
        assertThat(endpoint).hasToString(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "localhost|has no port|localhost:7001",
                "http://a/|has no port|a:7001",
                "[::1]|has no port|[::1]:7001",
                "''|is not HOST:PORT|HOST:PORT",
                ":7001|has no host|127.0.0.1:7001",
                "7002|has no host|127.0.0.1:7002",
                "a:|has no port|a:7001",
                "a:0|outside the range 1 to 65535|HOST:PORT",
                "a:65536|outside the range 1 to 65535|HOST:PORT",
                "a:99999999999999999999|outside the range 1 to 65535|HOST:PORT",
                "a:-1|not a number|HOST:PORT",
                "a:70 01|not a single address|HOST:PORT",
                "a:http|not a number|HOST:PORT",
                "::1:7001|more than one colon|[::1]:7001",
                "ftp://a:7001|is a URL, not HOST:PORT|a:7001",
                "http://a:7001/v3|is a URL, not HOST:PORT|a:7001",
                "[]:7001|invalid IPv6 address|[::1]:7001",
                "[a]:7001|invalid IPv6 address|[::1]:7001",
                "[::1:7001|more than one colon|[::1]:7001",
                "a b:7001|not a single address|HOST:PORT",
                "a/b:7001|invalid host name|HOST:PORT"
            })
    void explainsInvalidEndpoints(String text, String why, String next) {
        assertThatThrownBy(() -> Endpoint.parse(text))
                .isInstanceOfSatisfying(
                        InvalidInputException.class, e -> assertThat(e.next()).contains(next))
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @CsvSource({
        "http://a:1,a:1",
        "HTTPS://a:1/,a:1",
        "' a : 1\u00a0',a:1",
        "'a:1,',a:1",
        "[fe80::1%eth0]:1,[fe80::1%eth0]:1"
    })
    void lenientSpellingsAreValidAsInputButNotAsStoredAddress(String text, String canonical) {
        assertThat(Endpoint.parse(text)).hasToString(canonical);
        assertThatThrownBy(() -> Endpoint.parseStored(text))
                .isInstanceOf(InvalidInputException.class);
    }

    @Test
    void limitsTheLengthOfAStoredAddress() {
        assertThat(Endpoint.parseStored("h".repeat(253) + ":1").port()).isEqualTo(1);
        assertThatThrownBy(() -> Endpoint.parseStored("h".repeat(253) + ":10"))
                .hasMessage("the address is too long: 256 characters; the limit is 255");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a:1, b:2,a:1,[::1]:3", "a:1 b:2\r\n[::1]:3", "http://a:1/;b:2 , [::1]:3, "})
    void readsLists(String text) {
        assertThat(Endpoint.parseList(text))
                .containsExactly(
                        new Endpoint("a", 1), new Endpoint("b", 2), new Endpoint("::1", 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", ",a:1", "a:1,,b:2"})
    void rejectsEmptyListElements(String text) {
        assertThatThrownBy(() -> Endpoint.parseList(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("HOST:PORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "N", "0", "a.b_c-d", "n1-", "n..1"})
    void acceptsValidNodeIds(String id) {
        assertThat(NodeId.isValid(id)).isTrue();
        assertThat(NodeId.parse(id)).isEqualTo(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-n1", ".n", "_n", "n 1", "n/1", "n1\n", "\u00e9", "n:1"})
    void rejectsInvalidNodeIds(String id) {
        assertThat(NodeId.isValid(id)).isFalse();
        assertThatThrownBy(() -> NodeId.parse(id))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + id + "' is not a valid node id");
    }

    @Test
    void nodeIdsHaveAtMost63Characters() {
        assertThat(NodeId.isValid("a".repeat(63))).isTrue();
        assertThat(NodeId.isValid("a".repeat(64))).isFalse();
    }

    @Test
    void endpointsAreApartOnlyIfPortOrIpDiffers() {
        assertThat(Endpoint.areApart("10.0.0.1:7001", "10.0.0.1:7002")).isTrue();
        assertThat(Endpoint.areApart("10.0.0.1:7001", "10.0.0.2:7001")).isTrue();
        assertThat(Endpoint.areApart("n1.example:7001", "10.0.0.2:7002")).isTrue();
        assertThat(Endpoint.areApart("[::1]:7001", "10.0.0.2:7001")).isTrue();
        assertThat(Endpoint.areApart("10.0.0.1:7001", "10.0.0.1:7001")).isFalse();
        assertThat(Endpoint.areApart("n1.example:7001", "10.0.0.2:7001")).isFalse();
        assertThat(Endpoint.areApart("n1.example:7001", "n1:7001")).isFalse();
        assertThat(Endpoint.areApart("nowhere", "10.0.0.2:7001")).isFalse();
    }
}
