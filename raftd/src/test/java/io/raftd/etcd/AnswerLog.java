package io.raftd.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.raftd.etcd.grpc.GrpcException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records the calls to one server and the answers as text, so that a test can compare two servers.
 * The text omits the cluster id, the member id and the term, which differ between servers.
 */
final class AnswerLog {
    private static final Pattern IDENTITY =
            Pattern.compile("(cluster_id|member_id|raft_term): \\d+ ");

    final List<String> calls = new ArrayList<>();
    final List<String> answers = new ArrayList<>();

    /** Makes a call. Returns its response, or null after an error. */
    <R extends Message> @Nullable R record(Object request, Callable<R> call) throws Exception {
        calls.add(
                request instanceof Message message
                        ? message.getDescriptorForType().getName() + " " + text(message)
                        : request.toString());
        try {
            R response = call.call();
            answers.add(text(response));
            return response;
        } catch (GrpcException e) {
            answers.add(e.status().code() + " " + e.getMessage());
            return null;
        }
    }

    private static String text(Message message) {
        return IDENTITY.matcher(
                        TextFormat.printer().emittingSingleLine(true).printToString(message))
                .replaceAll("")
                .strip();
    }
}
