package io.raftd.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the output of {@code strace -f -ttt -T} to find out when a process fsynced a value and
 * when it replied. All times are in seconds.
 */
final class CallTrace {
    private static final Set<String> FSYNCS = Set.of("fsync", "fdatasync");
    private static final Set<String> WRITES = Set.of("write", "writev", "pwrite64", "pwritev");
    private static final Set<String> SENDS =
            Set.of("write", "writev", "sendto", "sendmsg", "sendmmsg");
    private static final Set<String> RECEIVES = Set.of("read", "readv", "recvfrom", "recvmsg");

    /** The system calls that {@link Strace#recorded} must trace. */
    static final String CALLS = "fsync,fdatasync,write,writev,pwrite64,pwritev,"
            + "sendto,sendmsg,sendmmsg,read,readv,recvfrom,recvmsg";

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

    int size() {
        return calls.size();
    }

    /**
     * Finds the first successful fsync of a file after {@code text} was written to that file.
     * Returns the time at which the fsync finished, or empty if there was none.
     */
    OptionalDouble fsynced(String text) {
        return calls.stream()
                .filter(write -> WRITES.contains(write.name) && write.text.contains(text))
                .flatMap(write -> calls.stream()
                        .filter(fsync -> FSYNCS.contains(fsync.name)
                                && fsync.succeeded
                                && fsync.file.equals(write.file)
                                && fsync.start >= write.end))
                .mapToDouble(SystemCall::end)
                .min();
    }

    /**
     * Finds the connection on which the process received {@code text}. Returns the time of the next
     * write to that connection, or empty if there was none.
     */
    OptionalDouble answered(String text) {
        return calls.stream()
                .filter(receive -> RECEIVES.contains(receive.name) && receive.text.contains(text))
                .flatMap(receive -> calls.stream()
                        .filter(send -> SENDS.contains(send.name)
                                && send.file.equals(receive.file)
                                && send.start >= receive.end))
                .mapToDouble(SystemCall::start)
                .min();
    }
}
