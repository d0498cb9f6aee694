package io.raftd;

import io.raftd.server.admin.FaultInjection;
import io.raftd.transport.LinkFaults;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network and disk faults that have been injected into this node for testing. They are kept in
 * memory only.
 *
 * @param fsyncDelayMs the delay added to each fsync of the log and of the stored term and vote
 */
record InjectedFaults(LinkFaults links, AtomicLong fsyncDelayMs) implements FaultInjection {
    private static final Logger log = LoggerFactory.getLogger(InjectedFaults.class);

    InjectedFaults() {
        this(new LinkFaults(), new AtomicLong());
        log.warn("fault injection is enabled: any client can partition the cluster");
    }

    @Override
    public Faults active() {
        Map<String, Link> now = links.active().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> link(e.getValue())));
        return new Faults(now, fsyncDelayMs.get());
    }

    private static Link link(LinkFaults.Fault fault) {
        return new Link(fault.dropSent(), fault.dropReceived(), fault.delayMs());
    }

    @Override
    public void put(Faults faults) {
        links.put(faults.links().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> fault(e.getValue()))));
        fsyncDelayMs.set(faults.fsyncDelayMs());
        if (faults.links().isEmpty() && faults.fsyncDelayMs() == 0) {
            log.info("all injected faults have been removed");
        } else {
            log.warn("fault_injected: {}", faults);
        }
    }

    private static LinkFaults.Fault fault(Link link) {
        return new LinkFaults.Fault(link.dropSent(), link.dropReceived(), link.delayMs());
    }
}
