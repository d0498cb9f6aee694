package io.raftctl.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes this process adopt its orphaned descendants while a command runs, so that none can leave
 * the process tree. Linux gives them to the first thread, which runs no Java code. That tells them
 * from the children that Java has started and waits for.
 */
final class Subreaper implements AutoCloseable {
    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int WNOHANG = 1;

    private final Set<Long> foreign = new TreeSet<>();

    /** Begins to adopt, unless the kernel cannot list a thread's children. */
    Subreaper(boolean ownSession) {
        ProcessHandle.current().descendants().forEach(earlier -> {
            foreign.add(earlier.pid());
            Host.LOCAL.session(earlier.pid()).ifPresent(foreign::add);
        });
        if (!ownSession) {
            foreign.remove(Host.LOCAL.session());
        }
        adopt(Host.LOCAL.listsChildren());
    }

    /** Links the system call in the background, because that takes a while. */
    static void prepare() {
        Thread.ofPlatform()
                .daemon()
                .name("linker")
                .start(() -> Objects.requireNonNull(Prctl.HANDLE));
    }

    /**
     * Returns the ids of the processes and sessions that were there before the command, such as a
     * daemon of an earlier run. Their orphans are not the command's.
     */
    Set<Long> foreign() {
        return foreign;
    }

    /** Reaps the orphans that have exited, and returns the others. */
    List<Long> orphans() {
        List<Long> running = new ArrayList<>();
        for (long pid : Host.LOCAL.childrenOfFirstThread()) {
            if (!foreign.contains(pid) && Waitpid.call(pid, WNOHANG) == 0) {
                running.add(pid);
            }
        }
        return running;
    }

    /** The daemons that the command has left stay children, and must not end up as zombies. */
    @Override
    public void close() {
        adopt(false);
        orphans()
                .forEach(pid -> Thread.ofPlatform()
                        .daemon()
                        .name("reaper")
                        .start(() -> Waitpid.call(pid, 0)));
    }

    /** If a sandbox refuses this, the guard still finds what has kept its session or its mark. */
    private static void adopt(boolean on) {
        try {
            int _ = (int) Prctl.HANDLE.invokeExact(PR_SET_CHILD_SUBREAPER, on ? 1L : 0L);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call prctl", e);
        }
    }

    private static final class Prctl {
        static final MethodHandle HANDLE = link(
                "prctl",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
    }

    private static final class Waitpid {
        static final MethodHandle HANDLE =
                link("waitpid", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_INT));

        /** Returns 0 if the child still runs. */
        static int call(long pid, int options) {
            try {
                return (int) HANDLE.invokeExact((int) pid, 0L, options);
            } catch (Throwable e) {
                throw new IllegalStateException("cannot call waitpid", e);
            }
        }
    }

    @SuppressWarnings("restricted") // the launcher allows native access
    private static MethodHandle link(
            String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}
