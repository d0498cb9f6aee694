package io.raftd.monitoring;

/** The answer to an HTTP request for metrics or for a health check. */
public record Page(int status, String contentType, String body) {
    static final String TEXT = "text/plain; charset=utf-8";

    static Page line(int status, String line) {
        return new Page(status, TEXT, line + "\n");
    }

    /** Returns etcd's answer to {@code /health}. The problem is empty for a healthy node. */
    static Page health(String problem) {
        String reason = problem.replace("\\", "\\\\").replace("\"", "\\\"");
        String json = "{\"health\":\"" + problem.isEmpty() + "\",\"reason\":\"" + reason + "\"}";
        return problem.isEmpty() ? new Page(200, TEXT, json) : line(503, json);
    }
}
