# shellcheck shell=sh
# Shared code of the launchers raftd/bin/raftd and raftctl/bin/raftctl, and of the build. It finds a
# JVM, chooses its flags, and builds the project on first use.
#
# The script that sources this file must set:
#   program         the program's name, also the prefix of messages
#   root            the checkout or the installed package, with symbolic links resolved
#   operator_flags  the JVM flags that the operator set for this program
# It sets starts_node if the heap is to fit this machine.
#
# A build puts an immutable copy of both programs in raftctl/target/run/<digest of the jars>. Its
# last step atomically points the link raftctl/target/stage at that copy, so the link marks a
# complete build. The launchers do not detect changed sources. Run `mvn package` to rebuild.
# A package holds one such build directly in its root.

: "${program:?}" "${root:?}" "${operator_flags?}"
target=$root/raftctl/target
build_command="mvn -B -DskipChecks package"

# If a standard stream is closed, the next file that the program opens would get its descriptor.
# So fill such descriptors with /dev/null, opened in the wrong direction, so that using the stream is
# still an error.
{ true 3<&0; } 2>/dev/null || exec 0>/dev/null
{ true 3>&1; } 2>/dev/null || exec 1</dev/null
true 3>&2 || exec 2</dev/null

# Gives the JVM a UTF-8 locale. The JVM replaces characters that the locale lacks with question
# marks, so in the C locale it could open the wrong directory. RAFTCTL_LOCALE keeps the user's
# locale, from which the dashboard learns what the terminal can display.
use_utf8() {
    RAFTCTL_LOCALE=${LC_ALL:-${LC_CTYPE:-${LANG-}}}
    utf8=C.UTF-8
    if ! [ -d /usr/lib/locale/C.utf8 ] && ! [ -d /usr/lib/locale/C.UTF-8 ]; then
        for name in $(locale -a 2>/dev/null); do
            case $name in
            C.utf8 | C.UTF-8) utf8=$name && break ;;
            en_*.utf8 | en_*.UTF-8) utf8=$name ;;
            *.utf8) [ "$utf8" != C.UTF-8 ] || utf8=$name ;;
            esac
        done
    fi
    # Keep system messages in English, because Java can recognize some errors only by their text.
    export LC_ALL="$utf8" LANGUAGE=C RAFTCTL_LOCALE
}
use_utf8

say() { printf '%s: %s\n' "$program" "$1" >&2; }

# Prints the error $1 and the advice $2, and exits.
refuse() {
    printf '%s: %s\n  next: %s\n' "$program" "$1" "$2" >&2
    exit 2
}

cannot_build() {
    if ! [ -e "$root/pom.xml" ]; then
        refuse "this copy is incomplete: $target/stage is missing" \
            "copy the folders common, raftd and raftctl together from a finished build"
    fi
    refuse "nothing is built yet, and $1" "${2:+$2, then: }cd '$root' && $build_command"
}

# Sets $major (such as 25) for the Java in directory $1. Fails if the directory holds no Java. It
# stops reading the release file at the version, because the shell makes one system call per byte.
java_version() {
    [ -x "$1/bin/java" ] || return 1
    version=
    if [ -r "$1/release" ]; then
        while IFS='=' read -r key value; do
            [ "$key" = JAVA_VERSION ] && version=${value#\"} && version=${version%\"} && break
        done <"$1/release"
    fi
    [ -n "$version" ] ||
        version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p')
    major=${version%%[!0-9]*}
    [ -n "$major" ]
}

# Sets $on_path to the directory of the java on the PATH, if there is one. macOS and version managers
# put a stand-in there, which must be asked.
find_java_on_path() {
    on_path=$(command -v java) && on_path=$(readlink -f "$on_path") || return 0
    on_path=${on_path%/bin/java}
    if [ "$on_path" = /usr ] && [ -x /usr/libexec/java_home ]; then
        on_path=$(/usr/libexec/java_home 2>/dev/null) || on_path=
    elif ! [ -r "$on_path/release" ]; then
        home=$(java -XshowSettings:properties -version </dev/null 2>&1 | sed -n 's/^ *java.home = //p')
        on_path=${home:-$on_path}
    fi
}

# Finds a Java >= 25 that has bin/$1, and sets $java_home and $major. It prefers JAVA_HOME, then the
# package's runtime, and otherwise takes the newest. Fails if there is none.
find_java() {
    java_home=
    for home in ${JAVA_HOME:+"$JAVA_HOME"} "$root/runtime"; do
        if [ -x "$home/bin/$1" ] && java_version "$home" && [ "$major" -ge 25 ]; then
            java_home=$home
            return
        fi
    done
    newest=24
    find_java_on_path
    for home in ${on_path:+"$on_path"} /usr/lib/jvm/*; do
        if [ -x "$home/bin/$1" ] && java_version "$home" && [ "$major" -gt "$newest" ]; then
            newest=$major java_home=$home
        fi
    done
    major=$newest
    [ -n "$java_home" ]
}

# Finds a Java to run the program, or exits with an error.
require_java() {
    find_java java && return
    refuse "no Java 25 or newer found" "install one, then set JAVA_HOME or put java on the PATH"
}

# Sets $run to the directory of the newest complete build. Fails if there is none.
find_build() {
    run=$root
    [ -e "$run/lib/raftd.jars" ] || run=$(cd -P "$target/stage" 2>/dev/null && pwd)
}

# Exports CLASSPATH with the jars of program $1. A variable is used instead of -cp to keep the
# command line readable in ps.
class_path() {
    CLASSPATH=
    read -r names <"$run/lib/$1.jars" || return 1
    for name in $names; do
        CLASSPATH=$CLASSPATH${CLASSPATH:+:}$run/lib/$name
    done
    export CLASSPATH
}

# Sets $name to the name of the JVM flag $1, such as NewRatio for -XX:NewRatio=4.
name_of() { name=${1%%=*} && name=${name#-XX:} && name=${name#[+-]}; }

# The serial collector needs no background threads, and wastes no part of a small heap.
collector=-XX:+UseSerialGC
# Make the young generation a fifth of the heap. In a small one, short-lived values are promoted,
# and the old generation then grows to its limit.
generations="-XX:NewRatio=4 -XX:SurvivorRatio=6"
default_heap=1
# If the operator chooses a collector, heap size or class archive, drop our own choice. The JVM
# refuses to start with two collectors or two kinds of archive, and -Xmx would override
# -XX:MaxRAMPercentage.
use_archive=1 heap_size='' sizing_flags=''
operator_names=' ' given=''
for flag in ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} $operator_flags ${_JAVA_OPTIONS-}; do
    case $flag in
    @* | -XX:VMOptionsFile=*)
        # The flags in a file count too. If it cannot be read, the JVM reports that.
        file=${flag#-XX:VMOptionsFile=}
        flag=$([ -f "${file#@}" ] && { sed 's/#.*//' <"${file#@}" | tr -d "\r\"'"; } 2>/dev/null) || :
        ;;
    esac
    given="$given $flag"
done
for flag in $given; do
    case $flag in
    -XX:+Use*GC) collector='' generations='' ;;
    -Xmx* | -XX:MaxHeapSize=*) default_heap='' heap_size=${flag#*[x=]} heap_size=${heap_size#*=} ;;
    -Xms* | -XX:*HeapSize=* | -XX:M*RAM*=*) default_heap='' sizing_flags="$sizing_flags $flag" ;;
    -XX:[+-]UseContainerSupport | -XX:ErgoHeapSizeLimit=*) sizing_flags="$sizing_flags $flag" ;;
    -Xshare:* | -XX:*SharedArchive* | -XX:AOT*) use_archive='' ;;
    esac
    name_of "$flag"
    operator_names="$operator_names$name "
done

# Sets $memory to the MiB of the machine, and $limit to the least that any enclosing cgroup allows,
# if that is less. Sets $owned if the process's own cgroup or its container has such a limit. The
# JVM cannot be asked: it overlooks memory.high.
find_memory() {
    memory=2048 limit='' owned=''
    [ -r /proc/meminfo ] && [ -r /proc/self/cgroup ] || return 0
    read -r _ memory _ </proc/meminfo
    memory=$((memory >> 10))
    while IFS=: read -r _ controllers own; do
        case ,$controllers, in
        ,,) mount=/sys/fs/cgroup limits='memory.max memory.high' ;;
        *,memory,*) mount=/sys/fs/cgroup/memory limits=memory.limit_in_bytes ;;
        *) continue ;;
        esac
        group=${own%/}/
        while [ -n "$group" ]; do
            group=${group%/*}
            for file in $limits; do
                bytes=max
                [ ! -r "$mount$group/$file" ] || read -r bytes <"$mount$group/$file"
                if [ "$bytes" != max ] && [ $((bytes >> 20)) -lt "$memory" ]; then
                    [ $((bytes >> 20)) -ge "${limit:-$memory}" ] || limit=$((bytes >> 20))
                    case $group in '' | "$own") owned=1 ;; esac
                fi
            done
        done
    done </proc/self/cgroup
}

# Sets $heap_size to the bytes that the JVM derives from flags such as -XX:MaxRAMPercentage. It is
# asked, because its rules and its view of a container differ between versions. It gets none of the
# operator's other flags, which may open an agent's port or a log file.
# shellcheck disable=SC2086 # word splitting is intended
ask_for_heap_size() {
    heap_size=$(
        unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
        find_java java &&
            "$java_home/bin/java" $sizing_flags -XX:+UseSerialGC -XX:-UsePerfData \
                -XX:+PrintFlagsFinal -version </dev/null 2>/dev/null |
            while read -r _ setting _ bytes _; do [ "$setting" != MaxHeapSize ] || echo "$bytes"; done
    )
}

# Sets $heap to the flags for the size of raftd's heap, which limits the size of the state. A node
# takes a quarter of a machine, or most of a container: 96 MiB of that are the JVM's own, and a
# quarter of the rest is for network buffers. RAFTD_SHARED_BY nodes divide the memory among them.
# Other programs share the limit of a parent cgroup, so that limit can only lower the heap.
heap=-Xmx512m
size_heap() {
    find_memory
    heap=${limit:+-Draftd.memoryLimitMiB=$limit}
    if [ -z "$default_heap" ]; then
        [ -n "$heap_size" ] || ask_for_heap_size
        return 0
    fi
    case ${RAFTD_SHARED_BY-} in '' | 0* | *[!0-9]*) sharers=1 ;; *) sharers=$RAFTD_SHARED_BY ;; esac
    mib=$((memory / sharers / 4))
    mib=$((mib < 512 ? 512 : mib))
    if [ -n "$limit" ]; then
        fitting=$(((limit / sharers - 96) * 3 / 4))
        if [ -n "$owned" ] || [ "$fitting" -lt "$mib" ]; then mib=$fitting; fi
    fi
    # From 32 GiB on, every reference would take twice the space.
    mib=$((mib < 64 ? 64 : mib > 31744 ? 31744 : mib))
    heap_size=${mib}m
    heap="$heap -Xmx$heap_size"
}

# Sets $mib to the size of the heap. Fails if that is unknown.
heap_in_mib() {
    case ${heap_size%[gGmMkK]} in '' | 0* | *[!0-9]*) return 1 ;; esac
    case $heap_size in
    *[gG]) mib=$((${heap_size%?} * 1024)) ;;
    *[mM]) mib=${heap_size%?} ;;
    *[kK]) mib=$((${heap_size%?} >> 10)) ;;
    *) mib=$((heap_size >> 20)) ;;
    esac
}

# Starts the heap with at most 512 MiB, so that it grows only as the data does. A collector lets
# garbage pile up in proportion to the heap's current size. An operator who has sized the initial
# heap or the initial young generation keeps that choice.
start_heap_small() {
    case $operator_names in
    *' Xm'[sn]* | *' Initial'[HR]* | *' MinHeapSize '* | *' NewSize '*) return 0 ;;
    esac
    heap_in_mib || return 0
    heap="$heap -Xms$((mib < 512 ? mib : 512))m"
}

# From 1 GiB on, G1 replaces the serial collector, whose full collection would come close to an
# election timeout. A small young generation bounds the other pauses, even while a snapshot makes
# every write copy a page. The regions are large, because an object of half a region or more
# occupies whole regions. An idle node returns unused memory every five minutes. G1 would grow the
# heap to make young collections rarer, which cannot work here; GCTimeRatio=1 stops that.
raftd_collector=$collector
fit_collector_to_heap() {
    heap_in_mib || return 0
    case $operator_names in *' Xmn'* | *'NewRatio '* | *'NewSize '* | *'UseG1GC '*) return 0 ;; esac
    [ "$mib" -ge 1024 ] || return 0
    raftd_collector="-XX:+UseG1GC -XX:G1HeapRegionSize=8m -XX:G1PeriodicGCInterval=300000"
    generations="-XX:MaxNewSize=48m -XX:GCTimeRatio=1"
}
[ -z "${starts_node-}" ] || { size_heap && start_heap_small; }
[ -z "$collector" ] || fit_collector_to_heap

# The JVM suspends its own threads with SIGUSR2. Give it a real-time signal instead, so that a USR2
# from outside cannot crash it. Only Linux has those.
! [ -d /proc/self ] || export _JAVA_SR_SIGNUM="${_JAVA_SR_SIGNUM:-40}"

# The flags of raftd. The build uses the flags in this file too, because an ahead-of-time cache is
# valid only with the flags that it was created with.
#
# Keep JVM log messages off standard output. The operator can still log to a file.
raftd_flags="-Xlog:all=off:stdout"
# Without an -Xms, reserve the whole heap at start, so that the young generation has its full size
# even on a small machine. Untouched pages use no memory.
raftd_flags="$raftd_flags $raftd_collector $heap -XX:InitialRAMPercentage=50 $generations"
# Inline less than the JIT compiler would. That halves its work, which a new node pays for with half
# of its rate, and costs a warm node little.
less_inlining="-XX:FreqInlineSize=100 -XX:InlineSmallCode=1000"
raftd_flags="$raftd_flags $less_inlining"
# A node that runs out of memory must exit instead of continuing in an unknown state.
raftd_flags="$raftd_flags -XX:+ExitOnOutOfMemoryError"
# Return freed native memory, mostly the JIT compilers', to the system once a second.
raftd_flags="$raftd_flags -XX:TrimNativeHeapInterval=1000"
# An idle node collects its garbage early. G1 needs no full collection for that. The node goes by the
# heap in use, which includes each thread's allocation buffer, so let those start small.
raftd_flags="$raftd_flags -XX:+ExplicitGCInvokesConcurrent -XX:TLABSize=64k"
# Do not create the memory-mapped statistics file in /tmp.
raftd_flags="$raftd_flags -XX:-UsePerfData"
# Let libraries load native code without a warning.
raftd_flags="$raftd_flags --enable-native-access=ALL-UNNAMED"
# Netty's events make the JVM load the flight recorder's metadata, which takes 4.5 MiB.
raftd_flags="$raftd_flags -Dio.netty.jfr.enabled=false"
# Use buffer chunks of 2 MiB instead of 4. A typical AppendEntries fits in 2 MiB but not in 1.
raftd_flags="$raftd_flags -Dio.netty.allocator.maxOrder=8"
# Name the allocator that raftd uses, so that Netty does not also set up its default allocator.
raftd_flags="$raftd_flags -Dio.netty.allocator.type=pooled"
# Netty would look for a network card to name its channels after, and warn on a host without one.
machine_id=-Dio.netty.machineId=02:00:00:00:00:00
raftd_flags="$raftd_flags $machine_id"
# Netty's search for leaked buffers takes stack traces, which cost 2% of the CPU time under reads.
raftd_flags="$raftd_flags -Dio.netty.leakDetection.level=disabled"

# The flags of raftctl, which are tuned for start-up time.
#
# Keep JVM log messages off standard output. The operator can still log to a file.
raftctl_flags="-Xlog:all=off:stdout"
# Most verbs finish before the optimizing compiler (C2) could help.
raftctl_flags="$raftctl_flags -XX:TieredStopAtLevel=1"
# Do not create the memory-mapped statistics file in /tmp.
raftctl_flags="$raftctl_flags -XX:-UsePerfData"
# Map the archive at its original address if possible, because relocating it takes 4 ms. raftd keeps
# the random address as a defence, because it runs for long and accepts connections.
raftctl_flags="$raftctl_flags -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
# The archive has no profiles, so the thread that would replay them only costs time.
raftctl_flags="$raftctl_flags -XX:-AOTReplayTraining"
# Send the thread dump after a SIGQUIT to stderr, because stdout carries data.
raftctl_flags="$raftctl_flags -XX:+DisplayVMOutputToStderr"
# The client for etcd uses Netty.
raftctl_flags="$raftctl_flags $machine_id"
# Stop picocli from searching all jars for Groovy.
raftctl_flags="$raftctl_flags -Dpicocli.disable.closures=true"
# Stop picocli from looking up 19 type converters for each command. raftctl has its own.
raftctl_flags="$raftctl_flags -Dpicocli.converters.excludes=java.+"
# Cache DNS results for only 1 s, so that a shell or dashboard finds a node that has moved.
raftctl_flags="$raftctl_flags -Dsun.net.inetaddr.ttl=1"
# Choose the collector, and let libraries load native code without a warning.
raftctl_flags="$raftctl_flags $collector --enable-native-access=ALL-UNNAMED"

# raftd uses these flags with an ahead-of-time cache, whose existence proves that this Java accepts
# them.
#
# Let Netty use Unsafe. It otherwise frees memory through foreign-function calls, whose set-up adds
# about 100 ms to raftd's start.
# shellcheck disable=SC2034
unsafe_flags="--sun-misc-unsafe-memory-access=allow -Dio.netty.noUnsafe=false"

# Sets $flags to the arguments, except flags that the operator has also set. Ours would otherwise
# override those in JAVA_TOOL_OPTIONS, because the last setting wins. A Java newer than 25 may have
# dropped some flags, so it is told to ignore unknown ones, unless that could hide an operator's typo.
choose_flags() {
    flags=
    [ "$major" -le 25 ] || [ -n "$given" ] || flags=-XX:+IgnoreUnrecognizedVMOptions
    for flag; do
        name_of "$flag"
        case $name$operator_names in
        Unlock*) flags="$flags $flag" ;; # must precede the flags that it unlocks
        *" $name "*) ;;
        *) flags="$flags $flag" ;;
        esac
    done
}

# Start-up archives are valid only for the Java and the jars that they were created with. So their
# directory has a stamp for each: a link to one file, and an empty file with that file's time.
#
# Succeeds if the stamp $1 describes the file $2.
# shellcheck disable=SC3013 # dash, bash and busybox have these operators
stamped() { [ "$1" -ef "$2" ] && ! [ "$1.time" -nt "$2" ] && ! [ "$1.time" -ot "$2" ]; }

# Succeeds if the archives in directory $1 were created for the selected Java and build.
archives_fit() {
    stamped "$1/java" "$java_home/bin/java" && stamped "$1/jars" "$run/lib/raftd.jars"
}

# Succeeds if the archive $1 still has the time of its creation. The JVM may crash on a damaged one,
# and its own check would add 30 ms to every start.
is_unchanged() { [ -e "$1.time" ] && stamped "$1" "$1"; }

# Succeeds if directory $1 has an archive of program $2 that fits.
has_archive() { is_unchanged "$1/$2.aot" && archives_fit "$1"; }

# An archive holds code, so root must not use the home of the user who ran sudo. That user could
# make the cache a link to a directory that root owns, such as /tmp.
user_cache=${XDG_CACHE_HOME:-${HOME-}/.cache}/raftd
# shellcheck disable=SC3067
[ -n "${XDG_CACHE_HOME-}" ] || [ -O "${HOME-}" ] || user_cache=

# Sets $archives to the directory with the program's archive for the selected Java: the build's own,
# the system's or the user's. Fails if there is none. A build without a digest uses only its own.
# shellcheck disable=SC3067
find_archives() {
    archives=$run
    if has_archive "$run" "$program" || ! [ -r "$run/digest" ]; then
        return 0
    fi
    read -r digest <"$run/digest"
    for archives in /var/cache/raftd/"$digest"-*; do
        has_archive "$archives" "$program" && return
    done
    [ -O "$user_cache" ] || return
    for archives in "$user_cache/$digest"-*; do
        [ -O "$archives" ] && [ -O "$archives/$program.aot" ] &&
            has_archive "$archives" "$program" && return
    done
    return 1
}

# Sets $archive to the flag for the program's start-up archive, an ahead-of-time cache, if there is
# one.
# shellcheck disable=SC2034
find_archive() {
    archive=
    { [ -n "$use_archive" ] && find_archives; } || return 0
    # Naming a missing archive would also turn off the one that comes with Java.
    [ -e "$archives/$program.aot" ] || return 0
    archive=-XX:AOTCache=$archives/$program.aot
    # An archive that came with a download or lies in a home directory is worth a checksum.
    case $archives in
    "$root" | "${user_cache:-/dev/null}"/*)
        raftd_flags="$raftd_flags -XX:+VerifySharedSpaces"
        raftctl_flags="$raftctl_flags -XX:+VerifySharedSpaces"
        ;;
    esac
}

# Succeeds if this user owns directory $1, or else the nearest existing one above it.
# shellcheck disable=SC3067
owns() { if [ -e "$1" ]; then [ -O "$1" ]; else [ -n "${1%/*}" ] && owns "${1%/*}"; fi; }

# Has raftctl's archive created in the user's cache, for later commands. The process that does so is
# not the command's child, and gets neither its streams nor its settings. Its log stays only if it
# fails, and then prevents further attempts for a day. The training needs about 1 GiB, which it must
# not take from a node in the same container.
create_archive_later() (
    case $user_cache in /*) ;; *) exit ;; esac
    log=$user_cache/training.log runtime=$(readlink -f "$java_home")
    find_memory
    [ "${limit:-$memory}" -ge 3072 ] && ! [ -L "$user_cache" ] && owns "${user_cache%/*}" &&
        owns "$user_cache" && [ -z "$(find "$log" -mtime -1)" ] && umask 077 &&
        mkdir -p "$user_cache" && cd "$user_cache" && : >"$log" || exit
    # shellcheck source=common/bin/detach.sh
    . "$root/libexec/detach.sh"
    # The pause lets a short command finish first.
    # shellcheck disable=SC2016 # the inner shell expands them
    leave_terminal env -i PATH="$PATH" JAVA_HOME="$runtime" \
        nice -n 19 /bin/sh -c 'trap "" HUP; sleep 2; "$1" "$2" raftctl && rm -f training.log' \
        - "$root/libexec/cache" "$user_cache" 9</dev/null >>"$log" 2>&1 &
) </dev/null >/dev/null 2>&1

# Somebody waits for this build, so it leaves out the client's jar and the daemon's archive.
run_maven() {
    say "nothing is built yet: building now; the log is $target/build.log"
    # A person waits for this build, and the optimizing compiler shortens it on a second core.
    (cd "$root" && export MAVEN_OPTS="-XX:TieredStopAtLevel=4 $less_inlining ${MAVEN_OPTS-}" &&
        JAVA_HOME=$java_home $build_command -pl raftctl -am -DskipTraining=raftd </dev/null 2>&1) |
        tee "$target/build.log" |
        while read -r level verb name version step rest; do
            case "$level $verb $step" in
            '[INFO] Building ['*) say "building $name $version $step" ;;
            '[ERROR] '*) say "$verb $name $version $step $rest" ;;
            esac
        done
}

# Succeeds if process $1 exists. For another user's, kill fails, and the ps of busybox lacks -p.
is_alive() { kill -0 "$1" || [ -d "/proc/$1" ] || ps -p "$1" >/dev/null; }

# Succeeds if directory $1 can hold a lock. Only then does a failed try_lock mean that it is taken.
can_lock() { ln -sf $$ "$1/probe.$$" 2>/dev/null && rm "$1/probe.$$"; }

# Takes the lock $1, a link that holds the id of this process, or fails. Deleting it releases it.
# The lock of a dead process is deleted under a second lock, so that only one successor does that.
try_lock() (
    if holder=$(readlink "$1") && { [ "$holder" = $$ ] || ! is_alive "$holder"; } &&
        try_lock "$1.$holder"; then
        [ "$(readlink "$1")" != "$holder" ] || rm "$1"
        rm "$1.$holder"
    fi
    ln -s $$ "$1"
) 2>/dev/null

# Compiles and packages the project, unless another process does that meanwhile.
build() {
    command -v mvn >/dev/null || cannot_build "Maven (mvn) is not on the PATH" "install it"
    find_java javac || cannot_build "there is no javac 25 or newer" "install a JDK or set JAVA_HOME"
    # Use "true" instead of ":", because a failed redirection of a special built-in exits the shell.
    { mkdir -p "$target" && true >>"$target/build.log"; } 2>/dev/null ||
        cannot_build "$target is not writable" "switch to a user who can write there"
    can_lock "$target" || cannot_build "no symbolic link can be created in $target" \
        "check its permissions and its file system"
    lock=$target/build.pid
    if ! try_lock "$lock"; then
        say "another build is running; waiting for it (if none is, delete $lock)"
        until try_lock "$lock"; do sleep 1; done
    fi
    find_build || run_maven
    rm -f "$lock"
    find_build || cannot_build "the build failed" "fix the error in $target/build.log"
}
