# shellcheck shell=bash
# What the scripts of this folder share. Source it in the root of the checkout.

step() { printf '\n== %s\n' "$*"; }

# Runs Maven, with the milliseconds since its start before each line.
maven() { mvn -B -ntp -Dorg.slf4j.simpleLogger.showDateTime=true "$@"; }

# Clones the checkout to $1, with the changes that are not committed.
copy_sources() {
    git -c advice.detachedHead=false clone -q . "$1"
    git diff -z --no-renames --name-only --diff-filter=D HEAD | (cd "$1" && xargs -0 rm -f)
    { git diff -z --name-only --diff-filter=d HEAD && git ls-files -z -o --exclude-standard; } |
        xargs -0 -r cp -P --parents -t "$1"
}

# Prints the seconds of each longer goal in Maven's log $1, and of the slowest classes of tests.
durations() {
    awk '$3 == "---" || $3 == "BUILD" {
        if (goal && $1 - start >= 3000) printf "%5d s  %s\n", ($1 - start) / 1000, goal
        start = $1; goal = $3 == "---" ? $7 " " $5 " " $4 : ""
    }' "$1"
    sed -nE 's/.*Tests run:.* elapsed: ([0-9.]+) s.* in (.*)/\1 \2/p' "$1" | sort -rn |
        awk 'NR <= 15 { printf "%5d s  %s\n", $1, $2 }'
}

# Prints the failed tests of Maven's log $1, and the commands that repeat them.
failures() {
    sed -nE 's/^[0-9]* ?\[ERROR\]   ([A-Z].*)/\1/p; /^To repeat: /p' "$1" | cut -c1-600 | sort -u
}
