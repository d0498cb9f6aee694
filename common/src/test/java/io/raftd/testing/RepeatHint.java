package io.raftd.testing;

import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Prints the command that repeats a failed test. JUnit finds this extension by itself. */
public final class RepeatHint implements TestWatcher, AfterAllCallback {
    private static final List<String> PROPERTIES =
            List.of("suite", "scale", "etcd.binary", "released");

    @Override
    public void testSuccessful(ExtensionContext test) {
        TestRun.CASE.remove();
    }

    @Override
    public void testFailed(ExtensionContext test, @Nullable Throwable cause) {
        System.out.println("To repeat: "
                + command(
                        test.getRequiredTestClass().getSimpleName(),
                        test.getTestMethod()
                                .map(method -> "#" + method.getName())
                                .orElse(""),
                        TestRun.CASE.get(),
                        System.getProperties()));
        TestRun.CASE.remove();
    }

    @Override
    public void afterAll(ExtensionContext tests) {
        tests.getExecutionException().ifPresent(cause -> testFailed(tests, cause));
    }

    static String command(String type, String method, @Nullable String options, Properties given) {
        return (type.endsWith("IT") ? "mvn verify -Dit.test=" : "mvn test -Dtest=")
                + type
                + method
                + (options == null ? "" : " " + options)
                + PROPERTIES.stream()
                        .filter(given::containsKey)
                        .map(name -> " -D" + name + "=" + given.getProperty(name))
                        .collect(Collectors.joining());
    }
}
