package io.raftd.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.protocol.wire.Written;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that {@link CallTrace} finds the times of fsyncs and replies in sample strace output. */
class CallTraceTest {
    private static final String PUT_1 = CallTrace.printed("..put-1..".getBytes(UTF_8));
    private static final String PUT_2 = CallTrace.printed("..put-2..".getBytes(UTF_8));
    private static final String REFUSAL =
            frame(Response.newBuilder().setCode(ErrorCode.NO_LEADER.number()));
    private static final String INTERIM = frame(Response.newBuilder().setInterim(true));
    private static final String MEMBERS = CallTrace.printed(
            Frame.encode(FrameKind.WELCOME, 0, Welcome.getDefaultInstance(), Frame.EMPTY));

    private static final List<String> LINES = List.of(
            "7 100.000100 sendto(54, \"" + REFUSAL + "\", 22, 0, NULL, 0) = 22 <0.000010>",
            "7 100.000150 sendto(54, \"" + INTERIM + "\", 23, 0, NULL, 0) = 23 <0.000010>",
            "8 100.000200 pwrite64(33, \"" + PUT_1 + "\", 9, 4096) = 9 <0.000010>",
            "8 100.000300 fdatasync(31)            = 0 <0.000100>",
            "8 100.000500 fdatasync(33 <unfinished ...>",
            "7 100.000510 sendto(54, \"" + MEMBERS + "\", 20, 0, NULL, 0) = 20 <0.000010>",
            "8 100.000700 <... fdatasync resumed>) = 0 <0.000200>",
            "7 100.000800 sendto(54, \"" + written(1) + "\", 24, 0, NULL, 0 <unfinished ...>",
            "8 100.000910 pwrite64(33, \"" + PUT_2 + "\", 9, 4105) = 9 <0.000010>",
            "7 100.000950 <... sendto resumed>) = 24 <0.00015>",
            "8 100.001000 fdatasync(33) = -1 EIO (Input/output error) <0.000100>",
            "7 100.001100 sendto(56, \"" + written(1) + "\", 24, 0, NULL, 0) = 24 <0.000010>",
            "7 100.001200 writev(54, [{iov_base=\"" + MEMBERS + "\", iov_len=20}, {iov_base=\""
                    + written(2) + "\", iov_len=24}], 2) = 44 <0.000010>",
            "9 100.001300 +++ exited with 0 +++");

    private final CallTrace trace = CallTrace.of(LINES);

    private static String written(long revision) {
        return frame(Response.newBuilder().setWritten(Written.newBuilder().setRevision(revision)));
    }

    private static String frame(Response.Builder response) {
        return CallTrace.printed(
                Frame.encode(FrameKind.RESPONSE, 1, response.build(), Frame.EMPTY));
    }

    @Test
    void findsFsyncOfSameFileAfterWrite() {
        assertThat(trace.fsynced("put-1")).hasValue(100.0007);
    }

    @Test
    void ignoresFailedFsync() {
        assertThat(trace.fsynced("put-2")).isEmpty();
    }

    @Test
    void takesOnlyTheFirstSuccessOfAWriteAsItsAcknowledgement() throws IOException {
        assertThat(trace.acknowledged()).containsOnly(entry(1L, 100.0008), entry(2L, 100.0012));
    }
}
