package io.raftd.transport;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NameLookupsTest {
    private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> nameServer = new CompletableFuture<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private final NameLookups names = new NameLookups(loop::add, host -> {
        asked.add(host);
        if (host.equals("slow")) {
            nameServer.join();
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {
            InetAddress.getAllByName("127.0.0.1")[0],
            InetAddress.getAllByName("::1")[0],
            InetAddress.getAllByName("127.0.0.2")[0]
        };
    });

    private void resolve(String host) {
        names.resolve(
                host, address -> answers.add(host + (address.isEmpty() ? " unknown" : " found")));
    }

    private void turn() throws InterruptedException {
        requireNonNull(loop.poll(20, TimeUnit.SECONDS)).run();
    }

    @Test
    void slowNameTakesOneThreadAndDelaysNoOther() throws InterruptedException {
        resolve("slow");
        resolve("slow");
        resolve("fast");
        turn();
        nameServer.complete(null);
        turn();
        assertThat(answers).containsExactly("fast found", "slow unknown", "slow unknown");
        assertThat(asked).containsExactlyInAnyOrder("slow", "fast");
    }

    @Test
    void findsAllAddressesOfThePreferredIpVersion() throws InterruptedException {
        names.resolve("fast", all -> all.forEach(each -> answers.add(each.getHostAddress())));
        turn();
        assertThat(answers).containsExactly("127.0.0.1", "127.0.0.2");
    }

    @Test
    void remembersNoAddress() throws InterruptedException {
        resolve("fast");
        turn();
        resolve("fast");
        turn();
        assertThat(asked).containsExactly("fast", "fast");
    }
}
