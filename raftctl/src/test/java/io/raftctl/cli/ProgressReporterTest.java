package io.raftctl.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.files.ByteMeters;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {
    private static final int MIB = 1 << 20;
    private static final String ERASED = "\r\033[K";

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Globals globals =
            new Cli().on(new HastyMachine()).with("RAFTCTL_STDERR_TTY", "1").globals(err);

    private LongConsumer longPass(long total) {
        LongConsumer meter = globals.progress().begin("Reading", total);
        meter.accept(MIB);
        meter.accept(MIB);
        assertThat(err.size()).isZero();
        globals.machine().park(1);
        meter.accept(MIB);
        return meter;
    }

    @Test
    void aListingErasesTheBarAndStartsTheDelayAgain() {
        LongConsumer meter = longPass(8 * MIB);
        globals.output().write("row");
        meter.accept(MIB);
        assertThat(err.toString(UTF_8)).contains("Reading: 3 of 8 MiB").endsWith(ERASED);
    }

    @Test
    void anExportToAFileLeavesTheProgressInPlace() {
        longPass(ByteMeters.UNKNOWN);
        globals.output().indivisible().write("row");
        assertThat(err.toString(UTF_8)).isEqualTo("\rReading: 3 MiB so far\033[K");
    }

    @Test
    void smallPassShowsNothingEvenIfItIsSlow() {
        Consumer<String> meter = globals.progress().keys("Copying", 9, String::length);
        meter.accept("first");
        globals.machine().park(1);
        meter.accept("second");
        assertThat(err.size()).isZero();
    }

    @Test
    void completeWorkErasesTheBar() {
        longPass(8 * MIB);
        globals.progress().show(8, 8, "done");
        assertThat(err.toString(UTF_8)).endsWith(ERASED);
    }

    @Test
    void aMessageGetsALineOfItsOwn() {
        longPass(8 * MIB);
        globals.say("done");
        assertThat(err.toString(UTF_8)).endsWith(ERASED + "done\n");
    }
}
