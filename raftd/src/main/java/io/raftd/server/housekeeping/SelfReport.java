package io.raftd.server.housekeeping;

import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.MessagesRead;
import io.raftd.protocol.wire.SettingInfo;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives access to the process's settings and diagnostic messages, so that an operator can read them
 * from afar. Both come from memory, so the event loop may ask, and a dead disk does not matter.
 */
public final class SelfReport {
    /** For a node that is not a process of its own, as in the simulator. */
    public static final SelfReport EMPTY =
            new SelfReport(List::of, List::of, _ -> MessagesPage.getDefaultInstance());

    private final Supplier<List<SettingInfo>> settings;
    private final Supplier<List<String>> needsRestart;
    private final Function<MessagesRead, MessagesPage> messages;

    public SelfReport(
            Supplier<List<SettingInfo>> settings,
            Supplier<List<String>> needsRestart,
            Function<MessagesRead, MessagesPage> messages) {
        this.settings = settings;
        this.needsRestart = needsRestart;
        this.messages = messages;
    }

    /** Returns the settings that are in force now. */
    public List<SettingInfo> settings() {
        return settings.get();
    }

    /**
     * Returns the settings in which members must or should agree. They are part of the status,
     * which every caller may read, so the paths of the node's files are left out.
     */
    public List<SettingInfo> sharedSettings() {
        return settings().stream()
                .filter(setting -> setting.getAgreement() != SettingInfo.Agreement.OWN)
                .map(setting -> setting.toBuilder().clearSource().clearPlace().build())
                .toList();
    }

    /** Returns the keys of the changed settings that the last reload could not apply. */
    public List<String> needsRestart() {
        return needsRestart.get();
    }

    public MessagesPage messages(MessagesRead read) {
        return messages.apply(read);
    }
}
