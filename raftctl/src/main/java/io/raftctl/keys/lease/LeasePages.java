package io.raftctl.keys.lease;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads leases with all their keys, in as many pages as that takes. */
record LeasePages(ClusterClient client) {
    /** Parses an id as raftctl and etcdctl print it. */
    static long parseId(String text) {
        String digits = text.strip();
        if (!digits.matches("[0-9a-fA-F]{1,16}") || digits.matches("0+")) {
            throw new InvalidInputException(
                    "'" + text + "' is not a valid lease id",
                    "use one of the ids that 'raftctl leases' lists");
        }
        return Long.parseUnsignedLong(digits, 16);
    }

    static String id(LeaseList.Entry lease) {
        return Long.toHexString(lease.getId());
    }

    /** Passes all leases to {@code page}, in the order of their ids. */
    void forEachPage(Consumer<List<LeaseList.Entry>> page) {
        long after = 0;
        LeaseList read;
        do {
            read = read(LeaseOp.Read.newBuilder().setAfterId(after));
            List<LeaseList.Entry> leases = new ArrayList<>(read.getLeasesList());
            if (read.getMore()) {
                LeaseList.Entry last = leases.removeLast();
                after = last.getId();
                leases.add(withRemainingKeys(last));
            }
            page.accept(leases);
        } while (read.getMore());
    }

    LeaseList.Entry get(long id) {
        LeaseList read = read(LeaseOp.Read.newBuilder().setId(id));
        if (read.getLeasesCount() == 0) {
            throw new Failure(ErrorCode.NOT_FOUND, "no lease " + Long.toHexString(id))
                    .withNext(Step.run("leases"));
        }
        return read.getMore() ? withRemainingKeys(read.getLeases(0)) : read.getLeases(0);
    }

    private LeaseList.Entry withRemainingKeys(LeaseList.Entry start) {
        LeaseList.Entry.Builder lease = start.toBuilder();
        LeaseList read;
        do {
            int count = lease.getKeysCount();
            ByteString after = count == 0 ? ByteString.EMPTY : lease.getKeys(count - 1);
            read = read(LeaseOp.Read.newBuilder().setId(start.getId()).setAfterKey(after));
            read.getLeasesList().forEach(part -> lease.addAllKeys(part.getKeysList()));
        } while (read.getMore());
        return lease.build();
    }

    private LeaseList read(LeaseOp.Read.Builder read) {
        return Store.of(client).leases(read.setKeys(true));
    }
}
