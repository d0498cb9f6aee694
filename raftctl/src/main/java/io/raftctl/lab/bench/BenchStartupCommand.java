package io.raftctl.lab.bench;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.TlsOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.lab.playground.PlaygroundCommand;
import io.raftd.files.FileProblem;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import io.raftd.tls.TlsFiles;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * {@code raftctl bench W10}: compares the running time of a {@code raftctl kv get} process with the
 * running time of a minimal Java client.
 */
final class BenchStartupCommand extends Verb {
    private static final String KEY = KeyPicker.key(0).toStringUtf8();
    private static final int WARMUP_RUNS = 3;
    private static final int MAX_TRIALS = 1000;
    private static final long TIMEOUT_SECONDS = 60;

    private final Value<Integer> trials =
            syntax.integer("--trials N", "number of measurements (default 20)").orElse(20);
    private final BenchSession session = new BenchSession(syntax, this::globals);

    BenchStartupCommand() {
        super(Effect.CHANGES_KEYS, """
                Measure how long raftctl kv get takes
                Writes one key to the cluster at --endpoints, and times raftctl kv get from start to
                exit. For comparison, also times a minimal Java program that sends one message to a
                node. Prints both medians and deletes the key.
                $ raftctl bench W10
                $ raftctl bench W10 --trials 50 -o json
                """);
    }

    @Override
    protected void run() {
        LoadOptions.check("--trials", trials.get(), 1, MAX_TRIALS);
        session.run(1, this::measure);
    }

    private void measure() {
        List<String> get = get();
        session.newRun(1, ValueGenerator.HEADER).fill(1, ValueGenerator.HEADER);
        List<String> baseline = baseline();
        List<Long> gets = new ArrayList<>();
        List<Long> baselines = new ArrayList<>();
        for (int i = -WARMUP_RUNS; i < trials.get(); i++) {
            long one = micros(get, globals().connection().login().asVariables());
            long other = micros(baseline, Map.of());
            if (i >= 0) {
                gets.add(one);
                baselines.add(other);
            }
        }
        double ratio = (double) TimingReport.median(gets) / TimingReport.median(baselines);
        String text = String.format(
                Locale.ROOT,
                "median %s for kv get, %s for a minimal Java client; ratio %.2f",
                Phrases.latency(TimingReport.median(gets)),
                Phrases.latency(TimingReport.median(baselines)),
                ratio);
        print(new TimingReport(
                "W10",
                "startup",
                "Us",
                gets,
                text,
                json -> json.numbers("bareTrialsUs", baselines)
                        .put("bareMedianUs", TimingReport.median(baselines))));
    }

    private List<String> get() {
        Path root = PlaygroundCommand.daemon().resolve("../../..").normalize();
        String endpoints = globals().connection().endpoints().stream()
                .map(Endpoint::toString)
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(
                root.resolve("raftctl/bin/raftctl").toString(), "-e", endpoints, "kv", "get", KEY));
        TlsFiles files = globals().connection().tls().files();
        command.add(files == null ? "--tls=" + TlsOptions.OFF : "--cacert=" + files.ca());
        if (files != null && files.key() != null) {
            command.addAll(List.of("--cert=" + files.certificate(), "--key=" + files.key()));
        }
        return command;
    }

    private List<String> baseline() {
        Endpoint node = globals().connection().endpoints().getFirst();
        Hello hello = Hello.newBuilder().setPurpose(Hello.Purpose.CLIENT).build();
        byte[] frame = Frame.encode(FrameKind.HELLO, 0, hello, Frame.EMPTY);
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                BaselineClient.class.getName(),
                node.host(),
                String.valueOf(node.port()),
                HexFormat.of().formatHex(frame));
    }

    /** Runs a command and returns its duration in microseconds. Fails unless the exit code is 0. */
    static long micros(List<String> command, Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(variables);
        long start = System.nanoTime();
        try {
            Process process = builder.redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new Failure(
                                ErrorCode.WAIT_TIMED_OUT,
                                command.getFirst() + " did not exit within " + TIMEOUT_SECONDS
                                        + " s")
                        .withNext(Step.run("doctor"));
            }
            long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start);
            if (process.exitValue() != 0) {
                throw new Failure(
                                ErrorCode.FAILED,
                                command.getFirst() + " exited with code " + process.exitValue())
                        .withNext(Step.run("doctor"));
            }
            return micros;
        } catch (IOException e) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot run " + command.getFirst() + ": " + FileProblem.reason(e))
                    .withNext("check that the file exists and is executable");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }
}
