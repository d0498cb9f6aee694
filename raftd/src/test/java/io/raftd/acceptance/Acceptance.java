package io.raftd.acceptance;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Matches the acceptance cases (named requirements for a Raft node) with the tests that prove them.
 * All maps are keyed by case name.
 *
 * @param rules the requirement of each case, in file order
 * @param proofs the tests of each case
 */
record Acceptance(Map<String, String> rules, Map<String, SortedSet<String>> proofs) {
    private static final int LAST = 60;

    /** Parses lines of the form "name text". Blank lines and lines starting with # are skipped. */
    static Acceptance of(List<String> rules, List<Proof> proofs) {
        Map<String, SortedSet<String>> byCase = new TreeMap<>();
        for (Proof p : proofs) {
            byCase.computeIfAbsent(p.name(), name -> new TreeSet<>()).add(p.test());
        }
        return new Acceptance(byName(rules), byCase);
    }

    private static Map<String, String> byName(List<String> lines) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String line : lines) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] parts = line.split(" +", 2);
                if (parts.length < 2 || texts.put(parts[0], parts[1]) != null) {
                    throw new IllegalArgumentException("no text, or a second one: " + line);
                }
            }
        }
        return texts;
    }

    /** Returns all inconsistencies between the cases and the tests. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        IntStream.rangeClosed(1, LAST)
                .mapToObj(number -> "S" + number)
                .filter(name -> !rules.containsKey(name))
                .forEach(name -> problems.add(name + " has no rule"));
        proofs.forEach((name, tests) -> {
            if (!rules.containsKey(name)) {
                problems.add(name + " is no case, but named by " + tests);
            }
        });
        rules.keySet().stream()
                .filter(name -> !proofs.containsKey(name))
                .forEach(name -> problems.add(name + " has no test"));
        return problems;
    }

    /** Returns a Markdown table of all cases and their tests. */
    String table() {
        StringBuilder table = new StringBuilder(
                        "| case | what must hold | proven by |%n".formatted())
                .append("|---|---|---|%n".formatted());
        rules.forEach((name, rule) ->
                table.append("| %s | %s | %s |%n".formatted(name, rule, outcome(name))));
        return table.append("%n%d cases%n".formatted(rules.size())).toString();
    }

    private String outcome(String name) {
        SortedSet<String> tests = proofs.get(name);
        return tests == null
                ? "no test"
                : tests.stream().map(test -> "`" + test + "`").collect(joining("<br>"));
    }
}
