package io.raftctl.cli;

import io.raftctl.output.Json;
import io.raftctl.output.OutputException;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;

import java.nio.file.InvalidPathException;
import java.util.List;

/**
 * The exception that a command throws when it fails. The exception holds the error code and the
 * message for the user, and can be printed as text or as JSON.
 */
public final class Failure extends CodedException {
    /** An endpoint that could not serve the request, and the reason. */
    public record Endpoint(String endpoint, String cause) {}

    private final transient List<Endpoint> endpoints;

    public Failure(ErrorCode code, String message) {
        this(code, message, List.of());
    }

    public Failure(ErrorCode code, String message, List<Endpoint> endpoints) {
        super(code, message);
        this.endpoints = List.copyOf(endpoints);
    }

    /** Converts the outcome of a failed request. */
    public static Failure of(Outcome outcome) {
        return new Failure(
                outcome.code(),
                outcome.message(),
                outcome.causes().stream()
                        .map(c -> new Endpoint(c.endpoint().toString(), c.cause()))
                        .toList());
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

    /** Returns the outcome if the request succeeded, and throws a failure otherwise. */
    public static Outcome check(Outcome outcome) {
        if (!outcome.ok()) {
            throw of(outcome);
        }
        return outcome;
    }

    /** Converts an exception that a command threw. A closed output pipe gets the code OK. */
    static Failure of(Exception e) {
        if (e instanceof Failure failure) {
            return failure;
        }
        if (e instanceof CodedException coded) {
            return new Failure(coded.code(), String.valueOf(e.getMessage()));
        }
        if (e instanceof InvalidPathException path) {
            return usage(path.getMessage() + ": file names beyond ASCII need a UTF-8 locale");
        }
        if (e instanceof OutputException output) {
            return new Failure(
                    output.isClosedPipe() ? ErrorCode.OK : ErrorCode.FAILED, output.text());
        }
        throw new IllegalStateException("not foreseen", e);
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
        return origin.isEmpty()
                ? this
                : new Failure(code(), origin + ": " + getMessage(), endpoints);
    }

    /** Formats the failure as text: the message, then one line for each endpoint. */
    String text() {
        StringBuilder text = new StringBuilder("raftctl: ").append(getMessage());
        for (Endpoint e : endpoints) {
            text.append("\n  ").append(e.endpoint()).append(": ").append(e.cause());
        }
        return text.toString();
    }

    /** Formats the failure as one JSON object. */
    String json() {
        return Json.object(json -> json.put("error", code().name())
                .put("message", getMessage())
                .put("exitCode", code().exit())
                .array(
                        "endpoints",
                        endpoints,
                        (entry, e) -> entry.put("endpoint", e.endpoint()).put("cause", e.cause())));
    }
}
