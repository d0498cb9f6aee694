package io.raftctl.offline;

import io.raftd.kv.Command;
import io.raftd.kv.Command.CompareAndSet;
import io.raftd.kv.Command.Delete;
import io.raftd.kv.Command.Expect;
import io.raftd.kv.Command.Increment;
import io.raftd.kv.Command.Put;
import io.raftd.kv.RestoreStep;
import io.raftd.text.Phrases;

import java.nio.charset.StandardCharsets;

/** Summarizes a key-value command in one line, with its key and the sizes of its values. */
final class CommandSummary implements Command.Handler<String> {
    @Override
    public String put(Put c) {
        return "put " + text(c.key()) + bytes(c.value());
    }

    @Override
    public String delete(Delete c) {
        return "del " + text(c.key());
    }

    @Override
    public String compareAndSet(CompareAndSet c) {
        Expect expect = c.expect();
        String expected;
        if (expect instanceof Expect.Value e) {
            expected = "a value" + bytes(e.value());
        } else if (expect instanceof Expect.Revision e) {
            expected = "revision " + e.revision();
        } else {
            expected = "absent";
        }
        return "cas " + text(c.key()) + bytes(c.value()) + ", expecting " + expected;
    }

    @Override
    public String increment(Increment c) {
        return "incr " + text(c.key()) + " by " + c.by();
    }

    @Override
    public String restore(RestoreStep step) {
        return step.step(new StepSummary());
    }

    private static final class StepSummary implements RestoreStep.Handler<String> {
        @Override
        public String begin(RestoreStep.Begin b) {
            return "restore begins: " + Phrases.count(b.items(), "key") + ", " + b.bytes()
                    + " B, id " + b.id();
        }

        @Override
        public String batch(RestoreStep.Batch b) {
            return "restore, batch " + b.number() + ": "
                    + Phrases.count(b.pairs().size(), "key") + ", from "
                    + text(b.pairs().get(0).key());
        }

        @Override
        public String commit(RestoreStep.Commit c) {
            return "restore is committed, id " + c.id();
        }

        @Override
        public String abort(RestoreStep.Abort a) {
            return "restore is aborted, id " + a.id();
        }
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }

    private static String bytes(byte[] value) {
        return " (" + value.length + " B)";
    }
}
