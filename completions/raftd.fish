# fish completion of raftd, generated from its commands: see raftd(8).

# Prints the values of option $argv[2] of verb $argv[1]. Fails if the option takes no value.
function __raftd_takes
    switch "$argv[1]:$argv[2]"
        case 'start:-o' 'start:--output'
            echo 'text json'
        case 'stop:-o' 'stop:--output'
            echo 'text json'
        case 'stop:--timeout'
            echo ''
        case 'restart:-o' 'restart:--output'
            echo 'text json'
        case 'restart:--timeout'
            echo ''
        case 'status:-o' 'status:--output'
            echo 'text json'
        case 'reload:-o' 'reload:--output'
            echo 'text json'
        case 'reload:--pid'
            echo ''
        case 'reload:--timeout'
            echo ''
        case '*:--config'
            echo '@files'
        case '*:--id'
            echo ''
        case '*:--listen'
            echo ''
        case '*:--advertise'
            echo ''
        case '*:--data'
            echo '@directories'
        case '*:--bootstrap'
            echo ''
        case '*:--join'
            echo ''
        case '*:--tls'
            echo '@directories'
        case '*:--cacert'
            echo '@files'
        case '*:--cert'
            echo '@files'
        case '*:--key'
            echo '@files'
        case '*:--peer-cacert'
            echo '@files'
        case '*:--peer-cert'
            echo '@files'
        case '*:--peer-key'
            echo '@files'
        case '*:--local-tls'
            echo '@directories'
        case '*:--tls-min-version'
            echo '1.2 1.3'
        case '*:--client-certs'
            echo 'required optional'
        case '*:--token-ttl'
            echo ''
        case '*:--election-timeout'
            echo ''
        case '*:--heartbeat'
            echo ''
        case '*:--leader-priority'
            echo ''
        case '*:--zone'
            echo ''
        case '*:--slow-write'
            echo ''
        case '*:--segment-size'
            echo ''
        case '*:--snapshot-log-size'
            echo ''
        case '*:--snapshot-entries'
            echo ''
        case '*:--keep-log'
            echo ''
        case '*:--keep-log-size'
            echo ''
        case '*:--max-request'
            echo ''
        case '*:--max-txn-ops'
            echo ''
        case '*:--max-state'
            echo ''
        case '*:--history'
            echo ''
        case '*:--etcd'
            echo 'true false'
        case '*:--metrics-listen'
            echo ''
        case '*:--log-level'
            echo 'error warn info debug trace'
        case '*:--log-format'
            echo 'text json'
        case '*:--log-file'
            echo '@files'
        case '*:--endpoints-file'
            echo '@files'
        case '*:--pid-file'
            echo '@files'
        case '*:--ready-file'
            echo '@files'
        case '*'
            return 1
    end
end

# Prints the subcommands of verb $argv[1].
function __raftd_verbs
    switch "$argv[1]"
        case ''
            printf '%s\t%s\n' start 'Start the node in the background, unless it is already running'
            printf '%s\t%s\n' stop 'Stop the node that uses a data directory, and wait until it has exited'
            printf '%s\t%s\n' restart 'Check the options, stop the node if it is running, and start it with them'
            printf '%s\t%s\n' status 'Report whether the node is running'
            printf '%s\t%s\n' reload 'Make a running node reread its configuration and TLS files'
            printf '%s\t%s\n' check 'Check the configuration, directory, port, clock and disk'
    end
end

# Prints the options of verb $argv[1].
function __raftd_options
    switch "$argv[1]"
        case 'start'
            printf '%s\t%s\n' -h 'Show this help'
            printf '%s\t%s\n' --help 'Show this help'
            printf '%s\t%s\n' -V 'Print the version'
            printf '%s\t%s\n' --version 'Print the version'
            printf '%s\t%s\n' --config 'Read settings from a TOML file'
            printf '%s\t%s\n' --id 'The name of this node in the cluster'
            printf '%s\t%s\n' --listen 'The address at which this node accepts connections from other nodes and clients'
            printf '%s\t%s\n' --advertise 'The address that other nodes and clients use to reach this node'
            printf '%s\t%s\n' --data 'The data directory of this node'
            printf '%s\t%s\n' --bootstrap 'The nodes of a new cluster'
            printf '%s\t%s\n' --join 'Join an existing cluster through the nodes at these addresses'
            printf '%s\t%s\n' --join-only 'Never create a cluster, and use the addresses in --bootstrap only to join one'
            printf '%s\t%s\n' --autopilot 'Let the cluster add this node automatically, and repair it after a lost disk, a damaged log or a change of address'
            printf '%s\t%s\n' --tls 'Require TLS, with the files ca.crt, tls.crt and tls.key in DIR'
            printf '%s\t%s\n' --cacert 'Read the trusted certificate authorities from FILE instead of from ca.crt in the --tls directory'
            printf '%s\t%s\n' --cert 'Read the node\'s certificate from FILE instead of from tls.crt in the --tls directory'
            printf '%s\t%s\n' --key 'Read the node\'s private key from FILE instead of from tls.key in the --tls directory'
            printf '%s\t%s\n' --peer-cacert 'Verify other nodes against the certificate authorities in FILE'
            printf '%s\t%s\n' --peer-cert 'Present the certificate in FILE to other nodes'
            printf '%s\t%s\n' --peer-key 'The private key of --peer-cert'
            printf '%s\t%s\n' --local-tls 'Make raftctl on this machine use the ca.crt, tls.crt and tls.key in DIR, for example for backups and health checks'
            printf '%s\t%s\n' --tls-min-version 'The oldest version of TLS that clients may use: 1.2 or 1.3'
            printf '%s\t%s\n' --client-certs 'Whether clients need a certificate: required or optional'
            printf '%s\t%s\n' --token-ttl 'How long an etcd client\'s login token is valid for new calls'
            printf '%s\t%s\n' --accept-plain 'Also accept connections without TLS'
            printf '%s\t%s\n' --insecure 'Allow the node to run without TLS on a non-loopback address, or on a data directory that was used with TLS before'
            printf '%s\t%s\n' --election-timeout 'How long a node waits to hear from a leader before it starts an election'
            printf '%s\t%s\n' --heartbeat 'The time between heartbeats of a leader'
            printf '%s\t%s\n' --leader-priority 'This node\'s priority for leadership'
            printf '%s\t%s\n' --zone 'The failure domain of this node, such as its rack or data centre'
            printf '%s\t%s\n' --slow-write 'If a write takes longer than this, the leader records an event of the type slow_write'
            printf '%s\t%s\n' --segment-size 'The size of each file of the Raft log'
            printf '%s\t%s\n' --snapshot-log-size 'Take a snapshot after the log has grown by this size'
            printf '%s\t%s\n' --snapshot-entries 'Take a snapshot after the log has grown by this many entries'
            printf '%s\t%s\n' --keep-log 'Keep an older snapshot and the log after it for this long, so that `raftctl snapshot save` can go back to any moment in that time'
            printf '%s\t%s\n' --keep-log-size 'The size limit of the files that --keep-log keeps'
            printf '%s\t%s\n' --max-request 'The size limit for a key plus its value'
            printf '%s\t%s\n' --max-txn-ops 'The maximum number of conditions in a transaction, and of operations in each of its branches'
            printf '%s\t%s\n' --max-state 'The memory limit for keys, values and client sessions'
            printf '%s\t%s\n' --history 'How long to keep changes for watches and for reads at an old revision, if there is enough space'
            printf '%s\t%s\n' --etcd 'Serve etcd\'s v3 API on the node\'s port'
            printf '%s\t%s\n' --metrics-listen 'Serve /metrics, /livez and /readyz at this address, over plain HTTP'
            printf '%s\t%s\n' --log-level 'One of error, warn, info, debug or trace'
            printf '%s\t%s\n' --log-format 'The format of the log messages: text or json'
            printf '%s\t%s\n' --log-file 'Append log messages to this file instead of stderr'
            printf '%s\t%s\n' --endpoints-file 'Write the cluster\'s addresses and the paths of the TLS files to this file, so that raftctl on this machine can find the cluster'
            printf '%s\t%s\n' --pid-file 'Write the process id to this file'
            printf '%s\t%s\n' --ready-file 'Write the line \'raftd ready ...\' to this file when the node has started'
            printf '%s\t%s\n' --enable-fault-injection 'Let clients inject faults such as network partitions'
            printf '%s\t%s\n' -o 'The output format: text or json'
            printf '%s\t%s\n' --output 'The output format: text or json'
            return
        case 'stop'
            printf '%s\t%s\n' -h 'Show this help'
            printf '%s\t%s\n' --help 'Show this help'
            printf '%s\t%s\n' -V 'Print the version'
            printf '%s\t%s\n' --version 'Print the version'
            printf '%s\t%s\n' --config 'Read settings from a TOML file'
            printf '%s\t%s\n' --data 'The data directory of this node'
            printf '%s\t%s\n' -o 'The output format: text or json'
            printf '%s\t%s\n' --output 'The output format: text or json'
            printf '%s\t%s\n' --force 'Stop the node even if its data exists only in memory'
            printf '%s\t%s\n' --timeout 'Fail if the node has not exited within this time'
            return
        case 'restart'
            printf '%s\t%s\n' -h 'Show this help'
            printf '%s\t%s\n' --help 'Show this help'
            printf '%s\t%s\n' -V 'Print the version'
            printf '%s\t%s\n' --version 'Print the version'
            printf '%s\t%s\n' --config 'Read settings from a TOML file'
            printf '%s\t%s\n' --id 'The name of this node in the cluster'
            printf '%s\t%s\n' --listen 'The address at which this node accepts connections from other nodes and clients'
            printf '%s\t%s\n' --advertise 'The address that other nodes and clients use to reach this node'
            printf '%s\t%s\n' --data 'The data directory of this node'
            printf '%s\t%s\n' --bootstrap 'The nodes of a new cluster'
            printf '%s\t%s\n' --join 'Join an existing cluster through the nodes at these addresses'
            printf '%s\t%s\n' --join-only 'Never create a cluster, and use the addresses in --bootstrap only to join one'
            printf '%s\t%s\n' --autopilot 'Let the cluster add this node automatically, and repair it after a lost disk, a damaged log or a change of address'
            printf '%s\t%s\n' --tls 'Require TLS, with the files ca.crt, tls.crt and tls.key in DIR'
            printf '%s\t%s\n' --cacert 'Read the trusted certificate authorities from FILE instead of from ca.crt in the --tls directory'
            printf '%s\t%s\n' --cert 'Read the node\'s certificate from FILE instead of from tls.crt in the --tls directory'
            printf '%s\t%s\n' --key 'Read the node\'s private key from FILE instead of from tls.key in the --tls directory'
            printf '%s\t%s\n' --peer-cacert 'Verify other nodes against the certificate authorities in FILE'
            printf '%s\t%s\n' --peer-cert 'Present the certificate in FILE to other nodes'
            printf '%s\t%s\n' --peer-key 'The private key of --peer-cert'
            printf '%s\t%s\n' --local-tls 'Make raftctl on this machine use the ca.crt, tls.crt and tls.key in DIR, for example for backups and health checks'
            printf '%s\t%s\n' --tls-min-version 'The oldest version of TLS that clients may use: 1.2 or 1.3'
            printf '%s\t%s\n' --client-certs 'Whether clients need a certificate: required or optional'
            printf '%s\t%s\n' --token-ttl 'How long an etcd client\'s login token is valid for new calls'
            printf '%s\t%s\n' --accept-plain 'Also accept connections without TLS'
            printf '%s\t%s\n' --insecure 'Allow the node to run without TLS on a non-loopback address, or on a data directory that was used with TLS before'
            printf '%s\t%s\n' --election-timeout 'How long a node waits to hear from a leader before it starts an election'
            printf '%s\t%s\n' --heartbeat 'The time between heartbeats of a leader'
            printf '%s\t%s\n' --leader-priority 'This node\'s priority for leadership'
            printf '%s\t%s\n' --zone 'The failure domain of this node, such as its rack or data centre'
            printf '%s\t%s\n' --slow-write 'If a write takes longer than this, the leader records an event of the type slow_write'
            printf '%s\t%s\n' --segment-size 'The size of each file of the Raft log'
            printf '%s\t%s\n' --snapshot-log-size 'Take a snapshot after the log has grown by this size'
            printf '%s\t%s\n' --snapshot-entries 'Take a snapshot after the log has grown by this many entries'
            printf '%s\t%s\n' --keep-log 'Keep an older snapshot and the log after it for this long, so that `raftctl snapshot save` can go back to any moment in that time'
            printf '%s\t%s\n' --keep-log-size 'The size limit of the files that --keep-log keeps'
            printf '%s\t%s\n' --max-request 'The size limit for a key plus its value'
            printf '%s\t%s\n' --max-txn-ops 'The maximum number of conditions in a transaction, and of operations in each of its branches'
            printf '%s\t%s\n' --max-state 'The memory limit for keys, values and client sessions'
            printf '%s\t%s\n' --history 'How long to keep changes for watches and for reads at an old revision, if there is enough space'
            printf '%s\t%s\n' --etcd 'Serve etcd\'s v3 API on the node\'s port'
            printf '%s\t%s\n' --metrics-listen 'Serve /metrics, /livez and /readyz at this address, over plain HTTP'
            printf '%s\t%s\n' --log-level 'One of error, warn, info, debug or trace'
            printf '%s\t%s\n' --log-format 'The format of the log messages: text or json'
            printf '%s\t%s\n' --log-file 'Append log messages to this file instead of stderr'
            printf '%s\t%s\n' --endpoints-file 'Write the cluster\'s addresses and the paths of the TLS files to this file, so that raftctl on this machine can find the cluster'
            printf '%s\t%s\n' --pid-file 'Write the process id to this file'
            printf '%s\t%s\n' --ready-file 'Write the line \'raftd ready ...\' to this file when the node has started'
            printf '%s\t%s\n' --enable-fault-injection 'Let clients inject faults such as network partitions'
            printf '%s\t%s\n' -o 'The output format: text or json'
            printf '%s\t%s\n' --output 'The output format: text or json'
            printf '%s\t%s\n' --force 'Stop the node even if its data exists only in memory'
            printf '%s\t%s\n' --timeout 'Fail if the node has not exited within this time'
            return
        case 'status'
            printf '%s\t%s\n' -h 'Show this help'
            printf '%s\t%s\n' --help 'Show this help'
            printf '%s\t%s\n' -V 'Print the version'
            printf '%s\t%s\n' --version 'Print the version'
            printf '%s\t%s\n' --config 'Read settings from a TOML file'
            printf '%s\t%s\n' --data 'The data directory of this node'
            printf '%s\t%s\n' -o 'The output format: text or json'
            printf '%s\t%s\n' --output 'The output format: text or json'
            return
        case 'reload'
            printf '%s\t%s\n' -h 'Show this help'
            printf '%s\t%s\n' --help 'Show this help'
            printf '%s\t%s\n' -V 'Print the version'
            printf '%s\t%s\n' --version 'Print the version'
            printf '%s\t%s\n' --config 'Read settings from a TOML file'
            printf '%s\t%s\n' --data 'The data directory of this node'
            printf '%s\t%s\n' -o 'The output format: text or json'
            printf '%s\t%s\n' --output 'The output format: text or json'
            printf '%s\t%s\n' --pid 'Reload the node with this process id, such as systemd\'s $MAINPID'
            printf '%s\t%s\n' --timeout 'Fail if the node has not reloaded within this time'
            return
    end
    printf '%s\t%s\n' -h 'Show this help'
    printf '%s\t%s\n' --help 'Show this help'
    printf '%s\t%s\n' -V 'Print the version'
    printf '%s\t%s\n' --version 'Print the version'
    printf '%s\t%s\n' --config 'Read settings from a TOML file'
    printf '%s\t%s\n' --detach 'Like `raftd start`, but fail if the node is already running'
    printf '%s\t%s\n' --id 'The name of this node in the cluster'
    printf '%s\t%s\n' --listen 'The address at which this node accepts connections from other nodes and clients'
    printf '%s\t%s\n' --advertise 'The address that other nodes and clients use to reach this node'
    printf '%s\t%s\n' --data 'The data directory of this node'
    printf '%s\t%s\n' --bootstrap 'The nodes of a new cluster'
    printf '%s\t%s\n' --join 'Join an existing cluster through the nodes at these addresses'
    printf '%s\t%s\n' --join-only 'Never create a cluster, and use the addresses in --bootstrap only to join one'
    printf '%s\t%s\n' --autopilot 'Let the cluster add this node automatically, and repair it after a lost disk, a damaged log or a change of address'
    printf '%s\t%s\n' --tls 'Require TLS, with the files ca.crt, tls.crt and tls.key in DIR'
    printf '%s\t%s\n' --cacert 'Read the trusted certificate authorities from FILE instead of from ca.crt in the --tls directory'
    printf '%s\t%s\n' --cert 'Read the node\'s certificate from FILE instead of from tls.crt in the --tls directory'
    printf '%s\t%s\n' --key 'Read the node\'s private key from FILE instead of from tls.key in the --tls directory'
    printf '%s\t%s\n' --peer-cacert 'Verify other nodes against the certificate authorities in FILE'
    printf '%s\t%s\n' --peer-cert 'Present the certificate in FILE to other nodes'
    printf '%s\t%s\n' --peer-key 'The private key of --peer-cert'
    printf '%s\t%s\n' --local-tls 'Make raftctl on this machine use the ca.crt, tls.crt and tls.key in DIR, for example for backups and health checks'
    printf '%s\t%s\n' --tls-min-version 'The oldest version of TLS that clients may use: 1.2 or 1.3'
    printf '%s\t%s\n' --client-certs 'Whether clients need a certificate: required or optional'
    printf '%s\t%s\n' --token-ttl 'How long an etcd client\'s login token is valid for new calls'
    printf '%s\t%s\n' --accept-plain 'Also accept connections without TLS'
    printf '%s\t%s\n' --insecure 'Allow the node to run without TLS on a non-loopback address, or on a data directory that was used with TLS before'
    printf '%s\t%s\n' --election-timeout 'How long a node waits to hear from a leader before it starts an election'
    printf '%s\t%s\n' --heartbeat 'The time between heartbeats of a leader'
    printf '%s\t%s\n' --leader-priority 'This node\'s priority for leadership'
    printf '%s\t%s\n' --zone 'The failure domain of this node, such as its rack or data centre'
    printf '%s\t%s\n' --slow-write 'If a write takes longer than this, the leader records an event of the type slow_write'
    printf '%s\t%s\n' --segment-size 'The size of each file of the Raft log'
    printf '%s\t%s\n' --snapshot-log-size 'Take a snapshot after the log has grown by this size'
    printf '%s\t%s\n' --snapshot-entries 'Take a snapshot after the log has grown by this many entries'
    printf '%s\t%s\n' --keep-log 'Keep an older snapshot and the log after it for this long, so that `raftctl snapshot save` can go back to any moment in that time'
    printf '%s\t%s\n' --keep-log-size 'The size limit of the files that --keep-log keeps'
    printf '%s\t%s\n' --max-request 'The size limit for a key plus its value'
    printf '%s\t%s\n' --max-txn-ops 'The maximum number of conditions in a transaction, and of operations in each of its branches'
    printf '%s\t%s\n' --max-state 'The memory limit for keys, values and client sessions'
    printf '%s\t%s\n' --history 'How long to keep changes for watches and for reads at an old revision, if there is enough space'
    printf '%s\t%s\n' --etcd 'Serve etcd\'s v3 API on the node\'s port'
    printf '%s\t%s\n' --metrics-listen 'Serve /metrics, /livez and /readyz at this address, over plain HTTP'
    printf '%s\t%s\n' --log-level 'One of error, warn, info, debug or trace'
    printf '%s\t%s\n' --log-format 'The format of the log messages: text or json'
    printf '%s\t%s\n' --log-file 'Append log messages to this file instead of stderr'
    printf '%s\t%s\n' --endpoints-file 'Write the cluster\'s addresses and the paths of the TLS files to this file, so that raftctl on this machine can find the cluster'
    printf '%s\t%s\n' --pid-file 'Write the process id to this file'
    printf '%s\t%s\n' --ready-file 'Write the line \'raftd ready ...\' to this file when the node has started'
    printf '%s\t%s\n' --enable-fault-injection 'Let clients inject faults such as network partitions'
end

# Prints the values of argument number $argv[2], counted from 0, of verb $argv[1].
function __raftd_argument
    switch "$argv[1]:$argv[2]"
    end
end

# Prints the completions for the values $argv[1]. $argv[2] is the text typed so far, and
# $argv[3] is the program.
function __raftd_values
    switch "$argv[1]"
        case ''
        case @files
            __fish_complete_path "$argv[2]"
        case @directories
            __fish_complete_directories "$argv[2]" Directory
        case '*'
            string split ' ' -- $argv[1]
    end
end

function __raftd_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    while string match -qr '^\w+=' -- "$words[1]"
        set -e words[1]
    end
    set -l asked (string replace -r '^~/' "$HOME/" -- "$words[1]")
    set -e words[1]
    set -l place ''
    set -l given 0
    set -l only ''
    while set -q words[1]
        set -l word $words[1]
        set -e words[1]
        if test -n "$only"; or not string match -qr '^-.' -- "$word"
            if test -z "$only" -a $given = 0; and contains -- "$word" (
                    __raftd_verbs "$place" | string replace -r '\t.*' '')
                set place (string trim -- "$place $word")
            else
                set given (math $given + 1)
            end
        else if test "$word" = --
            set only 1
        else if set -l values (__raftd_takes "$place" "$word")
            if not set -q words[1]
                __raftd_values "$values" "$current" $asked
                return
            end
            set -e words[1]
        end
    end
    if test -z "$only"; and string match -qr '^--.*=' -- "$current"
        set -l parts (string split -m 1 = -- "$current")
        if set -l values (__raftd_takes "$place" "$parts[1]")
            __raftd_values "$values" "$parts[2]" $asked | string replace -r '^' -- "$parts[1]="
        end
    else if test -z "$only"; and string match -q -- '-*' "$current"
        __raftd_options "$place"
    else
        if test $given = 0
            __raftd_verbs "$place"
        end
        set -l values (__raftd_argument "$place" $given)
        __raftd_values "$values" "$current" $asked
    end
end

complete -c raftd -e
complete -c raftd -f -a '(__raftd_complete)'
