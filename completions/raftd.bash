# bash completion of raftd, generated from its commands: see raftd(8).
# shellcheck shell=bash

# Sets $words to the words up to the cursor, including the partly typed last word. Bash's own list
# is not usable as it is, because bash also splits at = and :.
_raftd_words() {
    local line=${COMP_LINE:0:COMP_POINT} i word
    for ((i = 0; i <= COMP_CWORD; i++)); do
        word=${COMP_WORDS[i]}
        if ((i == 0)) || [[ ! $COMP_LINE || $line == [[:blank:]]* ]]; then
            words+=('')
            line=${line#"${line%%[![:blank:]]*}"}
        fi
        [[ ! $COMP_LINE || $line == "$word"* ]] || word=$line
        words[${#words[@]} - 1]+=$word
        line=${line#"$word"}
    done
}

# Sets $values to the values of option $2 of verb $1. Fails if the option takes no value.
_raftd_takes() {
    case $1:$2 in
    'start:-o' | 'start:--output') values='text json' ;;
    'stop:-o' | 'stop:--output') values='text json' ;;
    'stop:--timeout') values='' ;;
    'restart:-o' | 'restart:--output') values='text json' ;;
    'restart:--timeout') values='' ;;
    'status:-o' | 'status:--output') values='text json' ;;
    'reload:-o' | 'reload:--output') values='text json' ;;
    'reload:--pid') values='' ;;
    'reload:--timeout') values='' ;;
    *:--config) values='@files' ;;
    *:--id) values='' ;;
    *:--listen) values='' ;;
    *:--advertise) values='' ;;
    *:--data) values='@directories' ;;
    *:--bootstrap) values='' ;;
    *:--join) values='' ;;
    *:--tls) values='@directories' ;;
    *:--cacert) values='@files' ;;
    *:--cert) values='@files' ;;
    *:--key) values='@files' ;;
    *:--peer-cacert) values='@files' ;;
    *:--peer-cert) values='@files' ;;
    *:--peer-key) values='@files' ;;
    *:--local-tls) values='@directories' ;;
    *:--tls-min-version) values='1.2 1.3' ;;
    *:--client-certs) values='required optional' ;;
    *:--token-ttl) values='' ;;
    *:--election-timeout) values='' ;;
    *:--heartbeat) values='' ;;
    *:--leader-priority) values='' ;;
    *:--zone) values='' ;;
    *:--slow-write) values='' ;;
    *:--segment-size) values='' ;;
    *:--snapshot-log-size) values='' ;;
    *:--snapshot-entries) values='' ;;
    *:--keep-log) values='' ;;
    *:--keep-log-size) values='' ;;
    *:--max-request) values='' ;;
    *:--max-txn-ops) values='' ;;
    *:--max-state) values='' ;;
    *:--history) values='' ;;
    *:--etcd) values='true false' ;;
    *:--metrics-listen) values='' ;;
    *:--log-level) values='error warn info debug trace' ;;
    *:--log-format) values='text json' ;;
    *:--log-file) values='@files' ;;
    *:--endpoints-file) values='@files' ;;
    *:--pid-file) values='@files' ;;
    *:--ready-file) values='@files' ;;
    *) return 1 ;;
    esac
}

# Sets $verbs, $options and $arguments for verb $1. $rest holds the values of any further arguments.
_raftd_place() {
    verbs='' options='-h --help -V --version --config --detach --id --listen --advertise --data --bootstrap --join --join-only --autopilot --tls --cacert --cert --key --peer-cacert --peer-cert --peer-key --local-tls --tls-min-version --client-certs --token-ttl --accept-plain --insecure --election-timeout --heartbeat --leader-priority --zone --slow-write --segment-size --snapshot-log-size --snapshot-entries --keep-log --keep-log-size --max-request --max-txn-ops --max-state --history --etcd --metrics-listen --log-level --log-format --log-file --endpoints-file --pid-file --ready-file --enable-fault-injection' arguments=() rest=''
    case $1 in
    '')
        verbs='start stop restart status reload check'
        ;;
    'start')
        options='-h --help -V --version --config --id --listen --advertise --data --bootstrap --join --join-only --autopilot --tls --cacert --cert --key --peer-cacert --peer-cert --peer-key --local-tls --tls-min-version --client-certs --token-ttl --accept-plain --insecure --election-timeout --heartbeat --leader-priority --zone --slow-write --segment-size --snapshot-log-size --snapshot-entries --keep-log --keep-log-size --max-request --max-txn-ops --max-state --history --etcd --metrics-listen --log-level --log-format --log-file --endpoints-file --pid-file --ready-file --enable-fault-injection -o --output'
        ;;
    'stop')
        options='-h --help -V --version --config --data -o --output --force --timeout'
        ;;
    'restart')
        options='-h --help -V --version --config --id --listen --advertise --data --bootstrap --join --join-only --autopilot --tls --cacert --cert --key --peer-cacert --peer-cert --peer-key --local-tls --tls-min-version --client-certs --token-ttl --accept-plain --insecure --election-timeout --heartbeat --leader-priority --zone --slow-write --segment-size --snapshot-log-size --snapshot-entries --keep-log --keep-log-size --max-request --max-txn-ops --max-state --history --etcd --metrics-listen --log-level --log-format --log-file --endpoints-file --pid-file --ready-file --enable-fault-injection -o --output --force --timeout'
        ;;
    'status')
        options='-h --help -V --version --config --data -o --output'
        ;;
    'reload')
        options='-h --help -V --version --config --data -o --output --pid --timeout'
        ;;
    esac
}

# Adds those of the values $1 that start with $2 to COMPREPLY, each prefixed with $3. Words are not
# expanded, because some come from a cluster.
_raftd_reply() {
    local word
    case $1 in
    @files) compopt -o default 2>/dev/null ;;
    @directories) compopt -o dirnames 2>/dev/null ;;
    *)
        for word in $1; do
            [[ $word != "$2"* ]] || COMPREPLY+=("$3$word")
        done
        [[ ${#COMPREPLY[@]} != 1 || ${COMPREPLY[0]} != *= ]] || compopt -o nospace 2>/dev/null
        ;;
    esac
}

_raftd() {
    local IFS=$' \t\n' words=() arguments=() verbs options rest values
    local place='' given=0 only='' option='' word current i last breaks
    COMPREPLY=()
    _raftd_words
    last=$((${#words[@]} - 1))
    current=${words[last]}
    _raftd_place ''
    for ((i = 1; i < last; i++)); do
        word=${words[i]}
        if [[ $only || $word != -?* ]]; then
            if [[ ! $only && $given = 0 && $word && " $verbs " == *" $word "* ]]; then
                place=${place:+$place }$word
                _raftd_place "$place"
            else
                given=$((given + 1))
            fi
        elif [[ $word == -- ]]; then
            only=1
        elif _raftd_takes "$place" "$word"; then
            option=$word
            i=$((i + 1))
        fi
    done
    if ((i > last)); then
        _raftd_takes "$place" "$option"
        _raftd_reply "$values" "$current" ''
    elif [[ ! $only && $current == --*=* ]]; then
        ! _raftd_takes "$place" "${current%%=*}" ||
            _raftd_reply "$values" "${current#*=}" "${current%%=*}="
    elif [[ ! $only && $current == -* ]]; then
        _raftd_reply "$options" "$current" ''
    else
        ((given)) || _raftd_reply "$verbs" "$current" ''
        _raftd_reply "${arguments[given]-$rest}" "$current" ''
    fi
    # Readline replaces only the text after the last = or : of the word.
    breaks=${COMP_WORDBREAKS//[^=:]/}
    if [[ $breaks && $current == *["$breaks"]* ]]; then
        COMPREPLY=("${COMPREPLY[@]#"${current%"${current##*["$breaks"]}"}"}")
    fi
}

complete -F _raftd raftd
