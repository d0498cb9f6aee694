import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/**
 * Logs in as "app" at the nodes in its argument, and says "ready". After the next write to
 * app/signal, it checks that its watch, its lease and its login still work.
 */
class JetcdLogin {
    public static void main(String[] args) throws Exception {
        String[] urls =
                Stream.of(args[0].split(",")).map(node -> "http://" + node).toArray(String[]::new);
        var login = Client.builder().endpoints(urls).user(bytes("app")).password(bytes("pw"));
        try (Client client = login.build()) {
            var kv = client.getKVClient();
            long lease = client.getLeaseClient().grant(10).get().getID();
            var leased = PutOption.builder().withLeaseId(lease).build();
            long revision = kv.put(bytes("app/leased"), bytes(""), leased)
                    .get()
                    .getHeader()
                    .getRevision();
            var ttls = new LinkedBlockingQueue<Long>();
            client.getLeaseClient().keepAlive(lease, Observers.observer(r -> ttls.add(r.getTTL())));
            var events = new LinkedBlockingQueue<Object>();
            var since = WatchOption.builder().withRevision(revision).build();
            client.getWatchClient()
                    .watch(bytes("app/signal"), since, news -> events.addAll(news.getEvents()));
            System.out.println("ready");

            events.take();
            ttls.clear();
            // jetcd renews after a third of the ttl, so four renewals outlast it.
            for (int i = 0; i < 4; i++) {
                check(ttls.take() == 10, "the lease is renewed");
            }
            check(kv.get(bytes("app/leased")).get().getCount() == 1, "its key is there");
            kv.put(bytes("app/after"), bytes("")).get();
            try {
                kv.get(bytes("other")).get();
                check(false, "another key is denied");
            } catch (ExecutionException e) {
                check(e.getMessage().contains("permission denied"), e.getMessage());
            }
        }
        System.out.println("passed");
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static void check(boolean holds, String claim) {
        if (!holds) {
            throw new AssertionError("failed: " + claim);
        }
    }
}
