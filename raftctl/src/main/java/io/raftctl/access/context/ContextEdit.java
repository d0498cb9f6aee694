package io.raftctl.access.context;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.OutputFiles;
import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cli.config.ContextFile;
import io.raftd.files.AtomicFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A change to the file of contexts, which other processes may be changing at the same time. */
interface ContextEdit {
    /** Returns the file's new text, or null if it needs no change. */
    @Nullable
    String of(ContextFile file);

    /** Returns the file for a verb that adds or removes a context. */
    static ContextFile open(Globals globals) {
        if (globals.invocation().isNested()) {
            throw Failure.usage("contexts cannot be changed inside raftctl shell")
                    .withNext("run this command outside the shell");
        }
        return globals.connection().contexts().file();
    }

    /** Asks in the way that this context demands, whichever is the current one. */
    static void confirm(Globals globals, ClusterContext context, String verb) {
        globals.connection().useContext(context);
        globals.confirmation()
                .ask(verb + " the context " + context.name() + " ("
                        + String.join(",", context.endpoints())
                        + ")? Its cluster is not affected.");
    }

    /** Makes a change to the newest text of a file. Returns false if none was needed. */
    static boolean apply(ContextFile file, ContextEdit edit) {
        if (edit.of(file) == null) {
            return false;
        }
        Path path = file.path();
        try {
            Path directory = AtomicFile.directory(path);
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            Path target = OutputFiles.target(path, true);
            // A write replaces the file, so the lock must be on another one.
            Path lock = target.resolveSibling("." + target.getFileName() + ".lock");
            try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE)) {
                channel.lock();
                String text = edit.of(file.reread());
                if (text != null) {
                    OutputFiles.write(target, text.getBytes(UTF_8));
                }
                return text != null;
            }
        } catch (IOException e) {
            throw OutputFiles.failed(path, e);
        }
    }
}
