package io.raftd.server.store;

import com.google.protobuf.ByteString;
import io.raftd.capacity.RestoreSpace;
import io.raftd.kv.StateCodec;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Declined;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.names.EventType;
import io.raftd.node.NodeStatus;
import io.raftd.node.NodeStatus.StateSize;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.events.EventJournal;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and validates the requests with which a client restores a snapshot. Each request is one
 * step of the restore: begin, a batch of keys, commit or abort.
 */
public final class RestoreRequests {
    private RestoreRequests() {}

    /** Executes one step. Throws IllegalArgumentException if the step is malformed. */
    public static void execute(
            StoreCalls calls, ClientRequest.Arrival arrival, Request request, byte[] body) {
        if (request.getRestore().hasCheckImport()) {
            calls.read(
                    arrival, StoreReader.QUERY, false, store -> checkImport((StoreReader) store));
        } else {
            calls.propose(arrival, request, step(request.getRestore(), body));
        }
    }

    private static ClientResponse checkImport(StoreReader store) {
        if (!store.isWrittenTo()) {
            return ClientResponse.written(new CommandResult.Written(store.revision(), false, 0));
        }
        ClientResponse refusal =
                ClientResponse.written(new Declined(Declined.Cause.WRITTEN_TO, store.revision()));
        refusal.header().getRejectionBuilder().setImportedRevision(store.importedAt());
        return refusal;
    }

    private static Command step(io.raftd.protocol.wire.Restore wire, byte[] body) {
        UUID id = wire.hasAdvance() ? new UUID(0, 0) : Uuids.uuid(wire.getId());
        return switch (wire.getStepCase()) {
            case BEGIN ->
                new RestoreStep.Begin(
                        id,
                        wire.getBegin().getItems(),
                        wire.getBegin().getBytes(),
                        wire.getBegin().getDigest());
            case BEGIN_IMPORT ->
                new RestoreStep.Begin(
                        id,
                        wire.getBeginImport().getItems(),
                        wire.getBeginImport().getBytes(),
                        wire.getBeginImport().getDigest(),
                        Math.max(1, wire.getBeginImport().getRevision()));
            case BATCH ->
                new RestoreStep.Batch(
                        id,
                        wire.getBatch().getNumber(),
                        pairs(wire.getBatch(), body),
                        wire.getBatch().getLeasesList().stream()
                                .map(lease ->
                                        new RestoreStep.Lease(lease.getId(), lease.getTtlMs()))
                                .toList());
            case COMMIT ->
                new RestoreStep.Commit(
                        id,
                        wire.getCommit().hasAccounts()
                                ? AccountRequests.imported(wire.getCommit().getAccounts())
                                : null);
            case ADVANCE -> new MvccCommand.Advance(wire.getAdvance().getRevision());
            case ABORT -> new RestoreStep.Abort(id);
            case CHECK_IMPORT, STEP_NOT_SET -> throw ClientResponse.unsupported("restore step");
        };
    }

    /**
     * Returns an error message if the restore would not fit, otherwise null. During a restore,
     * every node holds both the current data and the data being restored. This check must run
     * before the restore enters the Raft log, because a node cannot refuse to apply an entry once
     * it is committed.
     */
    public static @Nullable Advice excess(io.raftd.protocol.wire.Restore wire, StateSize now) {
        var begin = wire.hasBeginImport() ? wire.getBeginImport() : wire.getBegin();
        Advice memory = RestoreSpace.inMemory(
                begin.getBytes(), now.bytes(), now.maxBytes(), now.twiceBytes());
        long stored = StateCodec.itemBytes(begin.getItems(), begin.getBytes());
        return memory == null ? RestoreSpace.onDisk(stored, now.restoreBytes()) : memory;
    }

    /**
     * Returns what to do with the answer to a write: if the write restores keys and has succeeded,
     * record the event "restored". The event names no key, because monitors may read it.
     */
    static Consumer<ClientResponse> recorder(
            ClientRequest.Arrival arrival,
            Request request,
            EventJournal journal,
            Supplier<NodeStatus> node) {
        boolean whole = request.getRestore().hasCommit();
        if (!whole && !request.hasRestoring()) {
            return _ -> {};
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("scope", whole ? "all" : "prefix");
        fields.put(
                "backupIndex", request.hasRestoring() ? request.getRestoring().getIndex() : null);
        fields.put("keys", request.hasRestoring() ? request.getRestoring().getKeys() : null);
        return answer -> {
            if (answer.header().getCode() == ErrorCode.OK.number()) {
                journal.record(EventType.RESTORED, node.get().term(), fields);
                if (!whole) {
                    arrival.caller().record("snapshot restore prefix", ErrorCode.OK, null);
                }
            }
        };
    }

    private static RestoreStep.Origin origin(io.raftd.protocol.wire.Restore.Origin wire) {
        return new RestoreStep.Origin(
                wire.getCreateRevision(),
                wire.getModRevision(),
                wire.getVersion(),
                wire.getLease());
    }

    private static List<RestoreStep.Pair> pairs(
            io.raftd.protocol.wire.Restore.Batch batch, byte[] body) {
        if (batch.getKeysCount() != batch.getValueBytesCount()) {
            throw new IllegalArgumentException("the batch has " + batch.getKeysCount()
                    + " keys, but " + batch.getValueBytesCount() + " values");
        }
        List<RestoreStep.Pair> pairs = new ArrayList<>(batch.getKeysCount());
        int at = 0;
        for (int i = 0; i < batch.getKeysCount(); i++) {
            ByteString key = batch.getKeys(i);
            int length = batch.getValueBytes(i);
            if (length < 0 || length > body.length - at) {
                throw new IllegalArgumentException("the values in the batch are truncated");
            }
            pairs.add(new RestoreStep.Pair(
                    key.toByteArray(),
                    Arrays.copyOfRange(body, at, at + length),
                    i < batch.getOriginsCount() ? origin(batch.getOrigins(i)) : null));
            at += length;
        }
        if (at < body.length) {
            throw new IllegalArgumentException("unexpected bytes after the values in the batch");
        }
        return pairs;
    }
}
