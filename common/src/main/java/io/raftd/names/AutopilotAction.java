package io.raftd.names;

import org.jspecify.annotations.Nullable;

/** A step that the autopilot takes for one node. */
public enum AutopilotAction implements Named {
    ADD("add %s as a learner", "added %s as a learner"),
    PROMOTE("make %s a voter", "made %s a voter"),
    REPLACE("replace the old disk of %s", "replaced the old disk of %s"),
    /** One node connects to a member's new address, which the cluster has not stored yet. */
    FOLLOW("follow %s", "followed %s"),
    MOVE("store the address of %s", "stored the address of %s"),
    REBUILD("let %s rebuild its log", "let %s rebuild its log"),
    SET_ASIDE("set the files of %s aside", "set the files of %s aside"),
    /** Only stored journals have this action. */
    RAISE_LEVEL("raise the feature level", "raised the feature level"),
    UNKNOWN("act on %s", "acted on %s");

    private final String planned;
    private final String done;

    AutopilotAction(String planned, String done) {
        this.planned = planned;
        this.done = done;
    }

    /** Returns words such as "make n4 a voter". */
    public String planned(String node) {
        return planned.replace("%s", node);
    }

    /** Returns words such as "made n4 a voter". */
    public String done(String node) {
        return done.replace("%s", node);
    }

    public static AutopilotAction of(@Nullable String word) {
        return Named.find(values(), word, UNKNOWN);
    }
}
