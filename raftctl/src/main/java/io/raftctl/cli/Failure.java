package io.raftctl.cli;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.OutputException;
import io.raftctl.cli.output.StepJson;
import io.raftctl.cli.output.TextPage;
import io.raftd.client.NodeReply;
import io.raftd.client.Outcome;
import io.raftd.client.api.RaftdException;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Advice;
import io.raftd.text.InvalidInputException;
import io.raftd.text.NameColumn;
import io.raftd.text.Step;
import io.raftd.text.Steps;
import io.raftd.text.SystemErrors;
import io.raftd.text.TerminalText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The exception that a command throws when it fails. The exception holds the error code and the
 * message for the user, and can be printed as text or as JSON.
 */
public final class Failure extends CodedException {
    /** An endpoint that could not serve the request, and the reason. */
    public record Endpoint(String endpoint, String cause) {}

    /** What the failed command has changed. */
    enum Effect {
        NONE(Advice.UNCHANGED),
        EARLIER_STEPS("the earlier steps have taken effect"),
        EARLIER_LINES("this line had no effect, but the earlier lines have run");

        private final String text;

        Effect(String text) {
            this.text = text;
        }
    }

    private final String problem;

    /** What the command has or has not changed, if the message says so. */
    private final @Nullable Effect effect;

    private final transient List<Endpoint> endpoints;
    private final @Nullable CommandExit commandExit;

    public Failure(ErrorCode code, String problem) {
        this(code, problem, List.of());
    }

    public Failure(ErrorCode code, String problem, List<Endpoint> endpoints) {
        this(code, problem, null, endpoints, List.of(), List.of(), null);
    }

    private Failure(
            ErrorCode code,
            String problem,
            @Nullable Effect effect,
            List<Endpoint> endpoints,
            List<String> details,
            List<Step> next,
            @Nullable CommandExit commandExit) {
        super(code, effect == null ? problem : problem + "; " + effect.text, details, next);
        this.problem = problem;
        this.effect = effect;
        this.endpoints = List.copyOf(endpoints);

        this.commandExit = commandExit;
    }

    /** Returns the message without what it says about changes. */
    public String problem() {
        return problem;
    }

    /** Returns the message, but without saying that nothing changed. */
    public String reason() {
        return effect == Effect.NONE ? problem : String.valueOf(getMessage());
    }

    /** Returns a copy of this failure with another message. */
    public Failure withMessage(String text) {
        return new Failure(code(), text, null, endpoints, details(), next(), commandExit);
    }

    /** Returns a copy of this failure whose message adds that nothing changed. */
    public Failure unchanged() {
        return withEffect(Effect.NONE);
    }

    /** If this failure says that nothing changed, returns a copy that says this instead. */
    Failure correctEffect(Effect actual) {
        return effect == Effect.NONE ? withEffect(actual) : this;
    }

    private Failure withEffect(@Nullable Effect actual) {
        return new Failure(code(), problem, actual, endpoints, details(), next(), commandExit);
    }

    /** Returns a copy of this failure with lines that explain the message. */
    public Failure withDetails(List<String> lines) {
        return new Failure(code(), problem, effect, endpoints, lines, next(), commandExit);
    }

    /** Returns a copy of this failure with advice in prose. A command needs a {@link Step}. */
    public Failure withNext(String... steps) {
        return withNext(Steps.prose(steps));
    }

    public Failure withNext(Step... steps) {
        return withNext(List.of(steps));
    }

    /** Returns a copy of this failure that advises the user to take these steps. */
    public Failure withNext(List<Step> steps) {
        return new Failure(code(), problem, effect, endpoints, details(), steps, commandExit);
    }

    /** Returns a copy of this failure with one more step. */
    public Failure then(Step step) {
        List<Step> steps = new ArrayList<>(next());
        steps.add(step);
        return withNext(steps);
    }

    /** Returns whether every endpoint refused the connection, so that the network works. */
    public boolean isRefusedByAll() {
        return !endpoints.isEmpty()
                && endpoints.stream().allMatch(at -> SystemErrors.isRefused(at.cause));
    }

    /** Rewords the advice for unreachable nodes. {@code addresses} says which ones to check. */
    public Failure checking(String addresses) {
        String first = isRefusedByAll() ? "start the nodes, or check " : "check the network, and ";
        return reword(GeneralSteps.CHECK_ENDPOINTS, first + addresses);
    }

    boolean endsWith(Step step) {
        return !next().isEmpty() && next().getLast().equals(step);
    }

    /** Returns a copy that has {@code text} in the place of this step. */
    public Failure reword(Step step, String text) {
        return withNext(next().stream()
                .map(each -> each.equals(step) ? Step.of(text) : each)
                .toList());
    }

    /**
     * Returns a copy of this failure that exits with {@code exit} instead of the usual exit code.
     * Subcommands that run the user's program, such as {@code raftctl lock}, need these special
     * codes. If this failure already has a special code, it is returned unchanged.
     */
    public Failure withExit(CommandExit exit) {
        return commandExit != null
                ? this
                : new Failure(code(), problem, effect, endpoints, details(), next(), exit);
    }

    int exit() {
        return commandExit == null ? code().exit() : commandExit.exit();
    }

    /** Converts the outcome of a failed request, and adds general advice for its error code. */
    public static Failure of(Outcome outcome) {
        Advice reported = outcome.advice();
        Failure failure = new Failure(
                outcome.code(),
                reported.problem(),
                reported.unchanged() ? Effect.NONE : null,
                outcome.causes().stream()
                        .map(c -> new Endpoint(c.endpoint().toString(), c.cause()))
                        .toList(),
                List.of(),
                reported.steps(),
                null);
        return reported.steps().isEmpty() ? failure.withGeneralAdvice() : failure;
    }

    private Failure withGeneralAdvice() {
        return switch (code()) {
            case UNREACHABLE -> then(GeneralSteps.CHECK_ENDPOINTS);
            case NO_LEADER, NO_QUORUM, NOT_LEADER, DEGRADED, WAIT_TIMED_OUT, DIVERGED ->
                withNext(Step.run("doctor"));
            case CORRUPT -> withNext(Step.run("help", "recovery"));
            case UNKNOWN_OUTCOME -> withNext("check whether it took effect before you try again");
            case PARTLY_DONE -> then(GeneralSteps.RUN_AGAIN);
            case BUSY, SESSION_EXPIRED -> withNext("try again");
            case NO_SPACE -> withNext(Step.run("leader", "transfer"));
            case STATE_FULL ->
                withNext(Step.of("delete keys that you no longer need:")
                        .command("kv", "del", "KEY"));
            case MISMATCH -> withNext("check that all your endpoints belong to the right cluster");
            case REMOVED -> withNext("remove that node from your endpoints");
            case DENIED -> this;
            case OK,
                    FAILED,
                    USAGE,
                    REFUSED,
                    NOT_FOUND,
                    COMPARE_FAILED,
                    TOO_LARGE,
                    INVALID,
                    INTERRUPTED -> this;
        };
    }

    /** Converts an exception that a command threw while its thread was interrupted. */
    static Failure ofInterrupted(Exception e) {
        if (e instanceof Failure failure
                && (failure.code() == ErrorCode.UNKNOWN_OUTCOME
                        || failure.code() == ErrorCode.PARTLY_DONE
                        || failure.code() == ErrorCode.INTERRUPTED)) {
            return failure;
        }
        // Any other error may be a mere side effect of the interrupt.
        return new Failure(ErrorCode.INTERRUPTED, "interrupted");
    }

    /** Throws a failure if the current thread has been interrupted. */
    public static void checkInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }

    /**
     * Returns the replies unchanged. Throws a failure if no reply is successful and at least one
     * node has denied access.
     */
    public static List<NodeReply> checkAdmitted(List<NodeReply> replies) {
        Outcome denied = null;
        for (NodeReply reply : replies) {
            if (reply.outcome().ok()) {
                return replies;
            }
            denied = reply.outcome().code() == ErrorCode.DENIED ? reply.outcome() : denied;
        }
        if (denied != null) {
            throw of(denied);
        }
        return replies;
    }

    /** Returns the outcome if the request succeeded, and throws a failure otherwise. */
    public static Outcome check(Outcome outcome) {
        if (!outcome.ok()) {
            throw of(outcome);
        }
        return outcome;
    }

    /** Converts an exception that a command threw. A listing's closed pipe gets the code OK. */
    public static Failure of(Exception e) {
        if (e instanceof Failure failure) {
            return failure;
        }
        if (e instanceof RaftdException request) {
            return of(request.outcome());
        }
        if (e instanceof CodedException coded) {
            return new Failure(
                    coded.code(),
                    String.valueOf(e.getMessage()),
                    null,
                    List.of(),
                    coded.details(),
                    coded.next(),
                    null);
        }
        if (e instanceof InvalidInputException input) {
            return usage(String.valueOf(input.getMessage())).withNext(input.next());
        }
        if (e instanceof InvalidPathException path) {
            return usage("cannot use '" + path.getInput() + "' as a file name")
                    .withNext("if the name is not ASCII, use a UTF-8 locale: LC_ALL=C.UTF-8");
        }
        if (e instanceof OutputException output) {
            return new Failure(output.isHarmless() ? ErrorCode.OK : ErrorCode.FAILED, output.text())
                    .withNext("check the file or pipe that receives the output");
        }
        if (e instanceof UncheckedIOException unchecked) {
            return of(Objects.requireNonNull(unchecked.getCause()));
        }
        if (e instanceof IOException io) {
            return new Failure(
                            ErrorCode.FAILED, "I/O error: " + FileProblem.reason(Path.of(""), io))
                    .withNext("check the path, its permissions and the free disk space");
        }
        throw new IllegalStateException("internal error in raftctl", e);
    }

    /** Returns the failure for an invalid command line. */
    public static Failure usage(String message) {
        return new Failure(ErrorCode.USAGE, message);
    }

    /**
     * Returns the error of each endpoint. The list is empty if the failure is not about endpoints.
     */
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /** Returns this failure with its message prefixed by a location, such as {@code script:3}. */
    Failure at(String origin) {
        return origin.isEmpty() ? this : withMessage(origin + ": " + problem).withEffect(effect);
    }

    /** Formats the failure as text: the message, the endpoints, the details and the advice. */
    public String text() {
        if (code() == ErrorCode.DENIED && details().isEmpty()) {
            // Every node gives the same reason, so the endpoints are not listed one by one.
            return TerminalText.escape(new Advice("raftctl: " + getMessage(), next()).toString())
                    + (commandExit == CommandExit.NOT_STARTED ? "\n" + usualCode() : "");
        }
        List<String> lines = new ArrayList<>(explanation());
        lines.add(0, TerminalText.escape("raftctl: " + getMessage()));
        return String.join("\n", lines);
    }

    /** Returns the escaped and indented lines that go below the message. */
    public List<String> explanation() {
        List<String> lines = new ArrayList<>();
        NameColumn names = NameColumn.of(endpoints.stream().map(Endpoint::endpoint));
        endpoints.forEach(e -> lines.add("  " + names.pad(e.endpoint()) + "  " + e.cause()));
        details().forEach(detail -> lines.add("  " + detail));
        if (commandExit == CommandExit.NOT_STARTED) {
            lines.add(usualCode());
        }
        lines.addAll(TextPage.advice(Steps.lines(next())));
        lines.replaceAll(TerminalText::escape);
        return lines;
    }

    private String usualCode() {
        return "  the command did not run; cause: " + code() + " (" + code().exit() + ")";
    }

    private Json codes(Json json) {
        return commandExit == null
                ? json.put("error", code().name())
                : json.put("error", commandExit.name())
                        .put("cause", code().name())
                        .put("causeExitCode", code().exit());
    }

    /** Formats the failure as one JSON object. */
    String json() {
        return Json.object(json -> codes(json)
                .put("message", getMessage())
                .strings("details", details())
                .put("next", next().isEmpty() ? null : String.join("\n", Steps.lines(next())))
                .put("exitCode", exit())
                .array(
                        "endpoints",
                        endpoints,
                        (entry, e) -> entry.put("endpoint", e.endpoint()).put("cause", e.cause()))
                .array("steps", next(), StepJson::write));
    }
}
