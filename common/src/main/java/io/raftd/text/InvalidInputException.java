package io.raftd.text;

/**
 * Reports invalid input from a person, such as a typed option or a line in a file. The message
 * names the value and the problem.
 */
public class InvalidInputException extends IllegalArgumentException {
    private final String next;

    public InvalidInputException(String message, String next) {
        super(message);
        this.next = next;
    }

    /** Returns the advice that is printed after {@code next:}, such as a corrected value. */
    public String next() {
        return next;
    }

    /** Returns this error with a prefix that locates the input, such as an option's name. */
    public InvalidInputException at(String origin) {
        return new InvalidInputException(origin + ": " + getMessage(), next);
    }
}
