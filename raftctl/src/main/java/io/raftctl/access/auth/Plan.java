package io.raftctl.access.auth;

import io.raftd.protocol.wire.AuthChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a verb has to do.
 *
 * @param action a phrase that starts with a verb, such as "add the user app"
 * @param result the line that reports the success
 * @param loss what the change takes away, which the user must confirm; or null
 */
record Plan(String action, String result, @Nullable String loss, List<AuthChange> changes) {
    static final Plan NOTHING = new Plan("", "", null, List.of());

    static Plan of(String action, String result, AuthChange.Builder change) {
        return new Plan(action, result, null, List.of(change.build()));
    }

    Plan losing(@Nullable String what) {
        return new Plan(action, result, what, changes);
    }
}
