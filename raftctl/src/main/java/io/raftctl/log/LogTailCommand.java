package io.raftctl.log;

/** {@code raftctl log tail}: works like {@code log show}, but begins near the end. */
final class LogTailCommand extends LogShowCommand {
    private static final int ENTRIES = 10;

    LogTailCommand() {
        super("""
                List the last ten entries of a log
                Works like 'raftctl log show --last 10'. As with tail, -n sets the number of
                entries, and -f keeps printing entries as they are committed.
                $ raftctl log tail
                $ raftctl log tail --follow --prefix app/
                """);
    }

    @Override
    Integer usualCount() {
        return ENTRIES;
    }
}
