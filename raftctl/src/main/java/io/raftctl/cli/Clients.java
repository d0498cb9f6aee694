package io.raftctl.cli;

import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.client.Login;
import io.raftd.client.api.RaftdClient;
import io.raftd.protocol.Endpoint;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Creates clients with the addresses, credentials, timeouts and fence of a command line. */
public final class Clients {
    private final Globals globals;
    private final ConnectionOptions connection;
    private final InterruptNotice interruptNotice;

    Clients(Globals globals, InterruptNotice interruptNotice) {
        this.globals = globals;
        this.connection = globals.connection();
        this.interruptNotice = interruptNotice;
    }

    /**
     * Creates a client whose timeout defaults to {@link Globals#REQUEST_TIMEOUT}. That default does
     * not count while a node reports progress.
     */
    public ClusterClient create() {
        ClusterClient client = create(Globals.REQUEST_TIMEOUT);
        if (!globals.hasTimeout()) {
            Set<String> told = new HashSet<>();
            client.waitWhileWorking(reason -> {
                if (told.add(reason) && !globals.format().isJson()) {
                    globals.say("Waiting: " + reason);
                }
            });
        }
        return client;
    }

    /**
     * Creates a client for work that grows with the data. Once that has begun, its timeout defaults
     * to {@link Job#STALL_TIMEOUT}.
     */
    public ClusterClient forBulk() {
        ClusterClient client = create();
        client.setLaterTimeout(globals.timeout(Job.STALL_TIMEOUT));
        return client;
    }

    /** Creates a client whose timeout defaults to {@code fallback}. */
    public ClusterClient create(Duration fallback) {
        return watchedClient(reach(fallback), connection.memory());
    }

    /**
     * Creates a client with this timeout, for a verb whose {@code --timeout} limits something else.
     */
    public ClusterClient within(Duration limit) {
        return watchedClient(reach(connection.target(), limit), connection.memory());
    }

    /** Creates a client for a view that stays open. See {@link ClusterMemory#following}. */
    public ClusterClient following(Duration fallback) {
        return watchedClient(reach(fallback), connection.memory().following());
    }

    /**
     * Creates a client for a view from which the user gives commands. See
     * {@link ClusterMemory#steering}.
     */
    public ClusterClient steering(Duration fallback) {
        return watchedClient(reach(fallback), connection.memory().steering());
    }

    /** Creates a client that contacts these addresses instead of the user's endpoints. */
    public ClusterClient at(List<Endpoint> addresses) {
        return watchedClient(
                reach(addresses, globals.timeout(Globals.REQUEST_TIMEOUT)), new ClusterMemory());
    }

    /** Creates a client that logs in as this user instead of the command line's. */
    public ClusterClient as(Login login) {
        return watchedClient(reach(Job.STALL_TIMEOUT).withLogin(login), connection.memory());
    }

    /** Creates a client for transactions, locks and watches. */
    public RaftdClient api() {
        return api(connection.memory());
    }

    /** Works like {@link #api()}, and leaves what the client learns in this memory. */
    public RaftdClient api(ClusterMemory memory) {
        return RaftdClient.connect(reach(Globals.REQUEST_TIMEOUT), connection.cluster(), memory);
    }

    /**
     * Returns the endpoints and timeouts for a client. The timeout defaults to {@code fallback}.
     */
    public ClientOptions reach(Duration fallback) {
        return reach(connection.target(), globals.timeout(fallback));
    }

    /** Returns the options for a client of these addresses, with the certificate and the login. */
    public ClientOptions reach(List<Endpoint> addresses, Duration timeout) {
        TlsOptions tls = connection.tls();
        for (Endpoint address : addresses) {
            if (address.https()) {
                tls.requireFor(address.withScheme());
            }
        }
        return new ClientOptions(
                addresses,
                timeout,
                globals.dialTimeout(),
                tls.credentials(),
                connection.login().get(),
                tls.isOff());
    }

    private ClusterClient watchedClient(ClientOptions options, ClusterMemory known) {
        ClusterClient client = globals.machine().connect(options, connection.cluster(), known);
        interruptNotice.watch(client, globals);
        globals.fence().guard(client);
        return client;
    }
}
