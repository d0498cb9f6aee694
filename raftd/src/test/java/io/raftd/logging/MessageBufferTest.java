package io.raftd.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.raftd.protocol.wire.LogMessage;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.MessagesRead;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Tests the messages that a node keeps in memory. */
class MessageBufferTest {
    private static final Logger log = LoggerFactory.getLogger("io.raftd.some.Part");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final LogWriter writer = LogWriter.install(LogFormat.TEXT, Level.WARN, out);

    @AfterEach
    void reset() {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).reset();
    }

    private MessagesPage read(boolean debug, MessagesRead.After... after) {
        return writer.buffer()
                .read(MessagesRead.newBuilder()
                        .setDebug(debug)
                        .addAllAfter(List.of(after))
                        .build());
    }

    private static List<String> texts(MessagesPage page) {
        return page.getMessagesList().stream().map(LogMessage::getText).toList();
    }

    @Test
    void keepsDebugMessagesWithoutWritingThemToTheLog() throws InterruptedException {
        log.atInfo().addKeyValue("term", 3).log("elected");
        log.debug("closed");
        log.error("failed", new IOException("for a reason"));
        assertThat(texts(read(false))).containsExactly("elected term=3", "failed");
        assertThat(texts(read(true))).containsExactly("elected term=3", "closed", "failed");
        assertThat(read(false).getMessages(1).getStackTrace()).contains("for a reason");
        writer.flush(10_000);
        assertThat(out.toString(UTF_8)).contains("failed").doesNotContain("elected", "closed");
    }

    @Test
    void readerGoesOnAtItsOwnPositionAndStartsOverAfterARestart() {
        log.info("one");
        MessagesRead.After position = read(false).getNext();
        log.info("two");
        assertThat(texts(read(false, position))).containsExactly("two");
        MessagesRead.After ofFormerProcess = position.toBuilder()
                .setProcess(position.getProcess() + 1)
                .setSeq(99)
                .build();
        assertThat(texts(read(false, ofFormerProcess))).containsExactly("one", "two");
    }

    @Test
    void floodOfDebugMessagesIsBoundedAndPushesNoWarningOut() {
        log.warn("important");
        MessagesRead.After slow = read(true).getNext();
        for (int i = 0; i < 20_000; i++) {
            log.debug("connection {} closed {}", i, "\u20ac".repeat(i % 100));
        }
        MessagesPage all = read(true, slow);
        assertThat(all.getDroppedUntilMs()).isPositive();
        assertThat(all.getMessagesList().stream()
                        .mapToInt(LogMessage::getSerializedSize)
                        .sum())
                .isBetween(MessageBuffer.RING_BYTES - 1000, MessageBuffer.RING_BYTES);
        assertThat(texts(all)).last().asString().startsWith("connection 19999");
        assertThat(read(true, all.getNext()).getDroppedUntilMs()).isZero();
        assertThat(texts(read(false))).containsExactly("important");
        assertThat(read(false).getDroppedUntilMs()).isZero();
    }

    @Test
    void cutsAHugeMessageInsteadOfDroppingTheOthers() {
        log.info("first");
        log.info("x".repeat(2 * MessageBuffer.RING_BYTES));
        assertThat(texts(read(false)))
                .containsExactly("first", "x".repeat(MessageBuffer.MAX_TEXT) + "...");
    }
}
