package io.raftd.cluster;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.wire.Response;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses the output of {@code strace -f -ttt -T -xx} to find out when a node fsynced a value and
 * when it acknowledged a write. All times are in seconds.
 */
final class CallTrace {
    private static final Set<String> FSYNCS = Set.of("fsync", "fdatasync");
    private static final Set<String> WRITES = Set.of("write", "writev", "pwrite64", "pwritev");
    private static final Set<String> SENDS =
            Set.of("write", "writev", "sendto", "sendmsg", "sendmmsg");

    /** The system calls that {@link Strace#recorded} must trace. */
    static final String CALLS =
            "fsync,fdatasync,write,writev,pwrite64,pwritev,sendto,sendmsg,sendmmsg";

    /** The first four bytes of a response's frame, as strace prints them. */
    private static final String RESPONSE = printed(Arrays.copyOf(
            Frame.encode(FrameKind.RESPONSE, 0, Response.getDefaultInstance(), Frame.EMPTY), 4));

    private static final Pattern BYTE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
    private static final String TIMED = "(\\d+) +(\\d+\\.\\d+) ";
    private static final Pattern WHOLE =
            Pattern.compile(TIMED + "(\\w+)\\((\\d+)(.*) = (-?\\d+).*<(\\d+\\.\\d+)>");
    private static final Pattern BEGUN =
            Pattern.compile(TIMED + "(\\w+)\\((\\d+)(.*) <unfinished \\.\\.\\.>");
    private static final Pattern ENDED =
            Pattern.compile(TIMED + "<\\.\\.\\. (\\w+) resumed>(.*) = (-?\\d+).*<\\d+\\.\\d+>");

    /**
     * One system call.
     *
     * @param file the file descriptor in the first argument
     * @param text the other arguments, as printed
     */
    record SystemCall(
            String name, String file, String text, boolean succeeded, double start, double end) {}

    private final List<SystemCall> calls = new ArrayList<>();

    static CallTrace read(Path file) throws IOException {
        return of(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    }

    static CallTrace of(List<String> lines) {
        CallTrace trace = new CallTrace();
        Map<String, SystemCall> begun = new HashMap<>();
        for (String line : lines) {
            Matcher whole = WHOLE.matcher(line);
            Matcher begins = BEGUN.matcher(line);
            Matcher ends = ENDED.matcher(line);
            if (begins.matches()) {
                double start = Double.parseDouble(begins.group(2));
                begun.put(
                        begins.group(1),
                        new SystemCall(
                                begins.group(3),
                                begins.group(4),
                                begins.group(5),
                                false,
                                start,
                                0));
            } else if (ends.matches()) {
                SystemCall call = begun.remove(ends.group(1));
                if (call != null) {
                    trace.calls.add(new SystemCall(
                            call.name,
                            call.file,
                            call.text + ends.group(4),
                            isSuccess(ends.group(5)),
                            call.start,
                            Double.parseDouble(ends.group(2))));
                }
            } else if (whole.matches()) {
                double start = Double.parseDouble(whole.group(2));
                trace.calls.add(new SystemCall(
                        whole.group(3),
                        whole.group(4),
                        whole.group(5),
                        isSuccess(whole.group(6)),
                        start,
                        start + Double.parseDouble(whole.group(7))));
            }
        }
        return trace;
    }

    private static boolean isSuccess(String result) {
        return !result.startsWith("-");
    }

    /** Returns the bytes as {@code strace -xx} prints them. */
    static String printed(byte[] bytes) {
        return HexFormat.of().withPrefix("\\x").formatHex(bytes);
    }

    /**
     * Finds the first successful fsync of a file after {@code text} was written to that file.
     * Returns the time at which the fsync finished, or empty if there was none.
     */
    OptionalDouble fsynced(String text) {
        String bytes = printed(text.getBytes(StandardCharsets.UTF_8));
        return calls.stream()
                .filter(write -> WRITES.contains(write.name) && write.text.contains(bytes))
                .flatMap(write -> calls.stream()
                        .filter(fsync -> FSYNCS.contains(fsync.name)
                                && fsync.succeeded
                                && fsync.file.equals(write.file)
                                && fsync.start >= write.end))
                .mapToDouble(SystemCall::end)
                .min();
    }

    /**
     * Returns, for each revision, when the node first began to tell a client that the write of that
     * revision had succeeded. A refusal, an interim answer or a list of members acknowledges
     * nothing.
     */
    Map<Long, Double> acknowledged() throws IOException {
        Map<Long, Double> times = new HashMap<>();
        for (SystemCall send : calls) {
            if (SENDS.contains(send.name) && send.text.contains(RESPONSE)) {
                for (Response response : responses(send)) {
                    if (response.hasWritten() && response.getCode() == ErrorCode.OK.number()) {
                        times.merge(response.getWritten().getRevision(), send.start, Math::min);
                    }
                }
            }
        }
        return times;
    }

    private static List<Response> responses(SystemCall send) throws IOException {
        String hex = BYTE.matcher(send.text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.joining());
        ByteBuffer sent = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
        List<Response> responses = new ArrayList<>();
        for (Frame frame; (frame = Frame.decode(sent, FrameLimits.ANSWER)) != null; ) {
            if (frame.kind() == FrameKind.RESPONSE) {
                responses.add(Response.parseFrom(frame.header()));
            }
        }
        return responses;
    }
}
