package io.raftctl.sim;

/** Runs the simulated operator with seeds 1 to N, and prints a hash of each run. */
final class OperatorTracePrinter {
    private OperatorTracePrinter() {}

    public static void main(String... arguments) {
        for (long seed = 1; seed <= Long.parseLong(arguments[0]); seed++) {
            OperatedRun run = new OperatedRun(seed, 1);
            run.run();
            System.out.printf("operator-%d %016x%n", seed, run.trace());
        }
    }
}
