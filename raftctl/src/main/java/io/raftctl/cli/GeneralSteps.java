package io.raftctl.cli;

import io.raftd.text.Step;

/** General last steps, which the code that shows a {@link Failure} may put in its own words. */
public final class GeneralSteps {
    public static final Step CHECK_ENDPOINTS =
            Step.of("check the network, and the addresses in RAFTCTL_ENDPOINTS");
    public static final Step RUN_AGAIN = Step.of("run this command again");

    private GeneralSteps() {}
}
