package io.raftd.etcd;

import com.google.protobuf.Message;

import io.raftd.etcd.rpc.RpcCall;
import io.raftd.etcd.rpc.RpcListener;
import io.raftd.etcd.rpc.RpcStatus;
import io.raftd.etcd.wire.LeaseKeepAliveRequest;
import io.raftd.etcd.wire.LeaseKeepAliveResponse;
import io.raftd.etcd.wire.ResponseHeader;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serves one LeaseKeepAlive stream of etcd's API. It renews the requested leases, and sends the
 * responses in the order of the requests. Requests that arrive while a renewal is in progress are
 * combined into the next renewal.
 */
final class KeepAliveStream implements RpcListener {
    private static final int MAX_QUEUED = 1024;

    private final EtcdCall call;
    private List<Long> queued = new ArrayList<>();
    private boolean renewing;
    private boolean halfClosed;

    KeepAliveStream(EtcdCall call) {
        this.call = call;
    }

    @Override
    public void onRequest(Message request) {
        queued.add(((LeaseKeepAliveRequest) request).getID());
        advance();
    }

    @Override
    public void onHalfClose() {
        halfClosed = true;
        advance();
    }

    @Override
    public void onSpace() {
        advance();
    }

    private void advance() {
        RpcCall rpc = call.rpc();
        if (!renewing && queued.isEmpty() && halfClosed) {
            rpc.close(RpcStatus.OK);
        } else if (!renewing && !queued.isEmpty() && rpc.isOpen() && rpc.hasSpace(0)) {
            List<Long> ids = queued;
            queued = new ArrayList<>();
            renewing = true;
            LeaseService.ask(
                    call,
                    LeaseOp.newBuilder().setRenew(LeaseOp.Renew.newBuilder().addAllIds(ids)),
                    response -> answer(ids, response.getLeases()));
        }
        rpc.pauseInput(queued.size() >= MAX_QUEUED);
    }

    private void answer(List<Long> ids, LeaseList renewed) {
        Map<Long, Long> ttls = new HashMap<>();
        renewed.getLeasesList()
                .forEach(lease -> ttls.put(lease.getId(), LeaseService.seconds(lease.getTtlMs())));
        ResponseHeader header = call.header(renewed.getRevision());
        for (long id : ids) {
            call.rpc()
                    .send(LeaseKeepAliveResponse.newBuilder()
                            .setHeader(header)
                            .setID(id)
                            .setTTL(ttls.getOrDefault(id, 0L))
                            .build());
        }
        renewing = false;
        advance();
    }
}
