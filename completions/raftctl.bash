# bash completion of raftctl, generated from its commands: see raftctl(1).
# shellcheck shell=bash

# Sets $words to the words up to the cursor, including the partly typed last word. Bash's own list
# is not usable as it is, because bash also splits at = and :.
_raftctl_words() {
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
_raftctl_takes() {
    case $1:$2 in
    'status:--interval') values='' ;;
    'doctor:--max-lag') values='' ;;
    'dashboard:--interval' | 'dashboard:--refresh') values='' ;;
    'dashboard:--view') values='overview elections network log events speed locks keys clients snapshots' ;;
    'dashboard:--record') values='@files' ;;
    'dashboard:--replay') values='@files' ;;
    'elections history:--data-dir') values='@directories' ;;
    'elections history:--since') values='' ;;
    'elections history:--until') values='' ;;
    'elections history:--last') values='' ;;
    'elections watch:--since') values='' ;;
    'elections watch:--until') values='' ;;
    'elections watch:--data-dir') values='@directories' ;;
    'log show:--node') values='@members' ;;
    'log show:--data-dir') values='@directories' ;;
    'log show:--from') values='' ;;
    'log show:--to') values='' ;;
    'log show:--last') values='' ;;
    'log show:--since') values='' ;;
    'log show:--until') values='' ;;
    'log show:--type') values='writes members elections' ;;
    'log show:--prefix') values='' ;;
    'log show:--by') values='' ;;
    'log tail:--node') values='@members' ;;
    'log tail:--data-dir') values='@directories' ;;
    'log tail:--from') values='' ;;
    'log tail:--to') values='' ;;
    'log tail:--last') values='' ;;
    'log tail:--since') values='' ;;
    'log tail:--until') values='' ;;
    'log tail:--type') values='writes members elections' ;;
    'log tail:--prefix') values='' ;;
    'log tail:--by') values='' ;;
    'log stats:--node') values='@members' ;;
    'log stats:--data-dir') values='@directories' ;;
    'log compare:--data-dir') values='@directories' ;;
    'log verify:--node') values='@members' ;;
    'log verify:--data-dir') values='@directories' ;;
    'log repair:--data-dir') values='@directories' ;;
    'log rebuild:--data-dir') values='@directories' ;;
    'kv put:--file') values='@files' ;;
    'kv put:--ttl') values='' ;;
    'kv get:--at') values='' ;;
    'kv get:--snapshot') values='@files' ;;
    'kv del:--batch') values='' ;;
    'kv cas:--expect') values='' ;;
    'kv cas:--expect-revision') values='' ;;
    'kv cas:--file') values='@files' ;;
    'kv scan:--limit') values='' ;;
    'kv scan:--snapshot') values='@files' ;;
    'kv incr:--by') values='' ;;
    'kv txn:--expect') values='' ;;
    'kv txn:--absent') values='' ;;
    'kv txn:--put') values='' ;;
    'kv txn:--del') values='' ;;
    'kv watch:--from') values='' ;;
    'kv watch:--resume') values='@files' ;;
    'kv watch:--settle') values='' ;;
    'kv export:--at') values='' ;;
    'kv export:--snapshot') values='@files' ;;
    'lock:--wait') values='' ;;
    'lock:--ttl') values='' ;;
    'lock:--grace') values='' ;;
    'member messages:--node') values='@members' ;;
    'member messages:--level') values='error warn info debug' ;;
    'member messages:--last') values='' ;;
    'member messages:--since') values='' ;;
    'member messages:--until') values='' ;;
    'member settings:--node') values='@members' ;;
    'member add:--stall-timeout') values='' ;;
    'member add:--if-config') values='' ;;
    'member promote:--if-config') values='' ;;
    'member demote:--if-config') values='' ;;
    'member remove:--if-config') values='' ;;
    'member replace:--stall-timeout') values='' ;;
    'member replace:--if-config') values='' ;;
    'member update:--if-config') values='' ;;
    'member reconfigure:--learners') values='' ;;
    'member reconfigure:--stall-timeout') values='' ;;
    'member reconfigure:--if-config') values='' ;;
    'restart:--since') values='' ;;
    'restart:--skip') values='@members' ;;
    'restart:--pause') values='' ;;
    'snapshot take:--node') values='@members' ;;
    'snapshot take:--stall-timeout') values='' ;;
    'snapshot list:--node') values='@members' ;;
    'snapshot list:--data-dir') values='@directories' ;;
    'snapshot save:--keep') values='' ;;
    'snapshot save:--config') values='@files' ;;
    'snapshot save:--node') values='@members' ;;
    'snapshot save:--data-dir') values='@directories' ;;
    'snapshot save:--before') values='' ;;
    'snapshot save:--at') values='' ;;
    'snapshot save:--stall-timeout') values='' ;;
    'snapshot diff:--prefix') values='' ;;
    'snapshot restore:--prefix') values='' ;;
    'snapshot restore:--data-dir') values='@directories' ;;
    'snapshot restore:--id') values='' ;;
    'snapshot restore:--listen') values='' ;;
    'snapshot restore:--config') values='@files' ;;
    'snapshot restore:--bump-revision') values='' ;;
    'snapshot restore:--stall-timeout') values='' ;;
    'snapshot install:--from') values='@files' ;;
    'snapshot install:--stall-timeout') values='' ;;
    'playground:--dir') values='@directories' ;;
    'playground:--nodes') values='' ;;
    'playground:--base-port') values='' ;;
    'playground up:--nodes') values='' ;;
    'playground up:--base-port') values='' ;;
    'playground up:--dir') values='@directories' ;;
    'playground down:--dir') values='@directories' ;;
    'playground status:--dir') values='@directories' ;;
    'playground env:--dir') values='@directories' ;;
    'playground kill:--dir') values='@directories' ;;
    'playground start:--dir') values='@directories' ;;
    'playground pause:--dir') values='@directories' ;;
    'playground resume:--dir') values='@directories' ;;
    'playground partition:--dir') values='@directories' ;;
    'playground slow:--link') values='' ;;
    'playground slow:--disk') values='' ;;
    'playground slow:--dir') values='@directories' ;;
    'playground heal:--dir') values='@directories' ;;
    'playground destroy:--dir') values='@directories' ;;
    'health:--max-lag') values='' ;;
    'events:--node') values='@members' ;;
    'events:--data-dir') values='@directories' ;;
    'events:--last') values='' ;;
    'events:--since') values='' ;;
    'events:--until') values='' ;;
    'events:--type') values='election_timeout prevote_requested prevote vote_requested vote role_changed leader_elected leader_changed stepped_down quorum_lost quorum_regained transfer_started transfer_failed started stopping removed events_dropped election_learned config_changed log_truncated entries_lost diverged log_rebuilt snapshot_taken snapshot_sent snapshot_uploaded snapshot_installed restored storage_fault storage_recovered slow_write fault_injected access access_dropped quorum_changed paused clock_jumped autopilot requested events_copied' ;;
    'trace put:--file') values='@files' ;;
    'trace put:--wait') values='' ;;
    'wait:--node') values='@members' ;;
    'elect:--ttl') values='' ;;
    'elect:--grace') values='' ;;
    'once:--per') values='' ;;
    'once:--ttl') values='' ;;
    'once:--grace') values='' ;;
    'leases revoke:--owner') values='' ;;
    'undo:--index') values='' ;;
    'undo:--revision') values='' ;;
    'undo:--prefix') values='' ;;
    'undo:--by') values='' ;;
    'import etcd:--file') values='@files' ;;
    'import etcd:--prefix') values='' ;;
    'import etcd:--to') values='' ;;
    'import etcd:--endpoints') values='' ;;
    'import etcd:--cacert') values='@files' ;;
    'import etcd:--cert') values='@files' ;;
    'import etcd:--key') values='@files' ;;
    'import etcd:--user') values='' ;;
    'export etcd:--prefix') values='' ;;
    'export etcd:--from') values='' ;;
    'export etcd:--endpoints') values='' ;;
    'export etcd:--cacert') values='@files' ;;
    'export etcd:--cert') values='@files' ;;
    'export etcd:--key') values='@files' ;;
    'export etcd:--user') values='' ;;
    'tls init:--days') values='' ;;
    'tls init:--san') values='' ;;
    'tls node:--days') values='' ;;
    'tls node:--san') values='' ;;
    'tls client:--days') values='' ;;
    'tls client:--role') values='monitor reader writer admin' ;;
    'tls client:--prefix') values='' ;;
    'tls renew:--days') values='' ;;
    'tls rotate-ca:--days') values='' ;;
    'user add:--new-password-file') values='@files' ;;
    'user passwd:--new-password-file') values='@files' ;;
    'feature-level raise:--if-config') values='' ;;
    'read-lease on:--duration') values='' ;;
    'read-lease on:--max-drift') values='' ;;
    'read-lease on:--if-config') values='' ;;
    'read-lease off:--if-config') values='' ;;
    'recover survey:--data-dir') values='@directories' ;;
    'recover plan:--plan') values='@files' ;;
    'recover plan:--output') values='table wide json jsonl' ;;
    'recover plan:-o') values='@files' ;;
    'recover apply:--data-dir') values='@directories' ;;
    'drill split-brain:--base-port') values='' ;;
    'drill split-brain:--dir') values='@directories' ;;
    'drill leader-loss:--base-port') values='' ;;
    'drill leader-loss:--dir') values='@directories' ;;
    'drill lagging-follower:--base-port') values='' ;;
    'drill lagging-follower:--dir') values='@directories' ;;
    'drill rolling-restart:--base-port') values='' ;;
    'drill rolling-restart:--dir') values='@directories' ;;
    'drill membership:--base-port') values='' ;;
    'drill membership:--dir') values='@directories' ;;
    'drill quorum-loss:--base-port') values='' ;;
    'drill quorum-loss:--dir') values='@directories' ;;
    'bench put:--clients') values='' ;;
    'bench put:--inflight') values='' ;;
    'bench put:--rate') values='' ;;
    'bench put:--size') values='' ;;
    'bench put:--keys') values='' ;;
    'bench put:--distribution') values='uniform zipf sequential' ;;
    'bench put:--warmup') values='' ;;
    'bench put:--duration') values='' ;;
    'bench put:--interval' | 'bench put:--every') values='' ;;
    'bench get:--clients') values='' ;;
    'bench get:--inflight') values='' ;;
    'bench get:--rate') values='' ;;
    'bench get:--size') values='' ;;
    'bench get:--keys') values='' ;;
    'bench get:--distribution') values='uniform zipf sequential' ;;
    'bench get:--warmup') values='' ;;
    'bench get:--duration') values='' ;;
    'bench get:--interval' | 'bench get:--every') values='' ;;
    'bench mixed:--clients') values='' ;;
    'bench mixed:--inflight') values='' ;;
    'bench mixed:--rate') values='' ;;
    'bench mixed:--size') values='' ;;
    'bench mixed:--keys') values='' ;;
    'bench mixed:--distribution') values='uniform zipf sequential' ;;
    'bench mixed:--warmup') values='' ;;
    'bench mixed:--duration') values='' ;;
    'bench mixed:--interval' | 'bench mixed:--every') values='' ;;
    'bench mixed:--reads') values='' ;;
    'bench W1:--warmup') values='' ;;
    'bench W1:--duration') values='' ;;
    'bench W1:--interval' | 'bench W1:--every') values='' ;;
    'bench W2:--warmup') values='' ;;
    'bench W2:--duration') values='' ;;
    'bench W2:--interval' | 'bench W2:--every') values='' ;;
    'bench W3:--warmup') values='' ;;
    'bench W3:--duration') values='' ;;
    'bench W3:--interval' | 'bench W3:--every') values='' ;;
    'bench W4:--warmup') values='' ;;
    'bench W4:--duration') values='' ;;
    'bench W4:--interval' | 'bench W4:--every') values='' ;;
    'bench W5:--warmup') values='' ;;
    'bench W5:--duration') values='' ;;
    'bench W5:--interval' | 'bench W5:--every') values='' ;;
    'bench W6:--warmup') values='' ;;
    'bench W6:--duration') values='' ;;
    'bench W6:--interval' | 'bench W6:--every') values='' ;;
    'bench W7:--trials') values='' ;;
    'bench W7:--dir') values='@directories' ;;
    'bench W8:--entries') values='' ;;
    'bench W8:--trials') values='' ;;
    'bench W8:--dir') values='@directories' ;;
    'bench W9:--warmup') values='' ;;
    'bench W9:--duration') values='' ;;
    'bench W9:--dir') values='@directories' ;;
    'bench W10:--trials') values='' ;;
    'shell:-f' | 'shell:--file') values='@files' ;;
    *:-e | *:--endpoints) values='' ;;
    *:--context) values='@contexts' ;;
    *:-o | *:--output) values='table wide json jsonl' ;;
    *:-w | *:--write-out) values='table wide json jsonl' ;;
    *:--timeout) values='' ;;
    *:--dial-timeout) values='' ;;
    *:--color) values='auto always never' ;;
    *:--cluster) values='' ;;
    *:--tls) values='@directories' ;;
    *:--cacert) values='@files' ;;
    *:--cert) values='@files' ;;
    *:--key) values='@files' ;;
    *:--user) values='' ;;
    *:--password-file) values='@files' ;;
    *) return 1 ;;
    esac
}

# Sets $verbs, $options and $arguments for verb $1. $rest holds the values of any further arguments.
_raftctl_place() {
    verbs='' options='-e --endpoints --context -o --output -w --write-out -y --yes -q --quiet --timeout --dial-timeout --no-headers --color --cluster --tls --cacert --cert --key --user --password-file -h --help' arguments=() rest=''
    case $1 in
    '')
        verbs='status doctor dashboard elections log kv lock member leader restart snapshot playground health events clients trace debug wait elect once locks leases undo import export tls user role auth feature-level read-lease recover drill bench context shell completion version help'
        ;;
    'status')
        options+=' --follow --watch --interval'
        ;;
    'doctor')
        options+=' --max-lag'
        ;;
    'dashboard')
        options+=' --readonly --interval --refresh --ascii --no-mouse --once --view --record --replay'
        ;;
    'elections')
        verbs='history watch'
        ;;
    'elections history')
        options+=' --data-dir --since --until --last'
        ;;
    'elections watch')
        options+=' --since --until --data-dir'
        ;;
    'log')
        verbs='show tail stats compare verify repair rebuild'
        ;;
    'log show')
        options+=' --node --data-dir --from --to --last --since --until --type --prefix --by --values --follow'
        arguments=('@members')
        ;;
    'log tail')
        options+=' --node --data-dir --from --to --last --since --until --type --prefix --by --values --follow'
        arguments=('@members')
        ;;
    'log stats')
        options+=' --node --data-dir'
        arguments=('@members')
        ;;
    'log compare')
        options+=' --data-dir'
        rest='@members'
        ;;
    'log verify')
        options+=' --node --data-dir'
        arguments=('@members')
        ;;
    'log repair')
        options+=' --data-dir --dry-run'
        ;;
    'log rebuild')
        options+=' --data-dir --dry-run'
        ;;
    'kv')
        verbs='put get del cas scan du incr txn watch history compact export import'
        ;;
    'kv put')
        options+=' --file --ttl --no-fence'
        ;;
    'kv get')
        options+=' --stale --at --raw --snapshot'
        ;;
    'kv del')
        options+=' --prefix --batch --force --dry-run --no-fence'
        ;;
    'kv cas')
        options+=' --expect --expect-revision --absent --file --no-fence'
        ;;
    'kv scan')
        options+=' --limit --stale --keys-only --count-only --snapshot'
        ;;
    'kv du')
        options+=' --stale'
        ;;
    'kv incr')
        options+=' --by --no-fence'
        ;;
    'kv txn')
        options+=' --expect --absent --put --del --no-fence'
        ;;
    'kv watch')
        options+=' --from --initial --resume --settle'
        rest='@files'
        ;;
    'kv compact')
        options+=' --dry-run --no-fence'
        ;;
    'kv export')
        options+=' --at --snapshot'
        ;;
    'kv import')
        options+=' --dry-run --no-fence'
        arguments=('@files')
        ;;
    'lock')
        options+=' --wait --ttl --grace --no-fence'
        rest='@files'
        ;;
    'member')
        verbs='list show messages settings add promote demote remove replace update reconfigure can-stop'
        ;;
    'member show')
        arguments=('@members')
        ;;
    'member messages')
        options+=' --node --level --last --since --until --follow'
        arguments=('@members')
        ;;
    'member settings')
        options+=' --node'
        arguments=('@members')
        ;;
    'member add')
        options+=' --learner --no-wait --stall-timeout --if-config --dry-run --force'
        ;;
    'member promote')
        options+=' --if-config --dry-run --force'
        arguments=('@learners')
        ;;
    'member demote')
        options+=' --if-config --dry-run --force'
        arguments=('@voters')
        ;;
    'member remove')
        options+=' --if-config --dry-run --force'
        arguments=('@members')
        ;;
    'member replace')
        options+=' --stall-timeout --if-config --dry-run --force'
        arguments=('@members' '@members' '')
        ;;
    'member update')
        options+=' --if-config --dry-run --force'
        arguments=('@members' '')
        ;;
    'member reconfigure')
        options+=' --learners --stall-timeout --if-config --dry-run --force'
        ;;
    'member can-stop')
        arguments=('@members')
        ;;
    'leader')
        verbs='show transfer step-down'
        ;;
    'leader transfer')
        options+=' --dry-run'
        arguments=('@voters')
        ;;
    'leader step-down')
        options+=' --dry-run'
        ;;
    'restart')
        options+=' --since --skip --pause --dry-run --force'
        rest='@files'
        ;;
    'snapshot')
        verbs='take list save inspect verify diff restore install'
        ;;
    'snapshot take')
        options+=' --node --all --dry-run --stall-timeout'
        arguments=('@members')
        ;;
    'snapshot list')
        options+=' --node --data-dir'
        arguments=('@members')
        ;;
    'snapshot save')
        options+=' --keep --compress --config --node --stale --data-dir --before --at --overwrite --dry-run --stall-timeout'
        arguments=('@files')
        ;;
    'snapshot inspect')
        arguments=('@files')
        ;;
    'snapshot verify')
        arguments=('@files')
        ;;
    'snapshot diff')
        options+=' --prefix'
        arguments=('@files' '@files')
        ;;
    'snapshot restore')
        options+=' --prefix --data-dir --id --listen --config --bump-revision --force --insecure --dry-run --stall-timeout --no-fence'
        arguments=('@files')
        ;;
    'snapshot install')
        options+=' --from --force --dry-run --stall-timeout'
        arguments=('@members')
        ;;
    'playground')
        verbs='up down status env kill start pause resume partition slow heal destroy'
        options='--dir --nodes --base-port --detach -e --endpoints --context -o --output -w --write-out -y --yes -q --quiet --timeout --dial-timeout --no-headers --color --cluster --cacert --cert --key --user --password-file -h --help --tls'
        ;;
    'playground up')
        options='--nodes --base-port --detach --dir -e --endpoints --context -o --output -w --write-out -y --yes -q --quiet --timeout --dial-timeout --no-headers --color --cluster --cacert --cert --key --user --password-file -h --help --tls'
        ;;
    'playground down')
        options+=' --dir'
        rest='@nodes'
        ;;
    'playground status')
        options+=' --dir'
        ;;
    'playground env')
        options+=' --dir'
        ;;
    'playground kill')
        options+=' --dir'
        rest='@nodes'
        ;;
    'playground start')
        options+=' --dir'
        rest='@nodes'
        ;;
    'playground pause')
        options+=' --dir'
        rest='@nodes'
        ;;
    'playground resume')
        options+=' --dir'
        rest='@nodes'
        ;;
    'playground partition')
        options+=' --dir'
        rest='@nodes'
        ;;
    'playground slow')
        options+=' --link --disk --dir'
        arguments=('@nodes')
        ;;
    'playground heal')
        options+=' --dir'
        ;;
    'playground destroy')
        options+=' --dir'
        ;;
    'health')
        options+=' --max-lag --local --nagios'
        ;;
    'events')
        options+=' --node --data-dir --last --since --until --type --follow'
        arguments=('@members')
        ;;
    'trace')
        verbs='put show'
        ;;
    'trace put')
        options+=' --file --wait --no-fence'
        ;;
    'debug')
        verbs='bundle'
        ;;
    'debug bundle')
        options+=' --overwrite'
        arguments=('@files')
        ;;
    'wait')
        options+=' --node --all'
        rest='@conditions'
        ;;
    'elect')
        options+=' --ttl --grace --no-fence'
        rest='@files'
        ;;
    'once')
        options+=' --per --takeover --ttl --grace --no-fence'
        rest='@files'
        ;;
    'locks')
        verbs='break'
        ;;
    'locks break')
        options+=' --force --dry-run --no-fence'
        ;;
    'leases')
        verbs='revoke'
        ;;
    'leases revoke')
        options+=' --empty --owner --dry-run --no-fence'
        rest=''
        ;;
    'undo')
        options+=' --index --revision --prefix --by --dry-run --no-fence'
        ;;
    'import')
        verbs='etcd'
        ;;
    'import etcd')
        options='--file --prefix --merge --insecure --force --dry-run --no-fence --context -o --output -w --write-out -y --yes -q --quiet --timeout --dial-timeout --no-headers --color --cluster --tls --password-file -h --help --to --endpoints --cacert --cert --key --user'
        ;;
    'export')
        verbs='etcd'
        ;;
    'export etcd')
        options='--prefix --insecure --force --dry-run --no-fence --context -o --output -w --write-out -y --yes -q --quiet --timeout --dial-timeout --no-headers --color --cluster --tls --password-file -h --help --from --endpoints --cacert --cert --key --user'
        ;;
    'tls')
        verbs='init node client renew rotate-ca show'
        ;;
    'tls init')
        options+=' --days --san'
        arguments=('@directories')
        rest=''
        ;;
    'tls node')
        options+=' --days --san --overwrite'
        arguments=('@directories' '')
        ;;
    'tls client')
        options+=' --days --role --prefix --overwrite'
        arguments=('@directories' '')
        ;;
    'tls renew')
        options+=' --days --dry-run'
        arguments=('@directories')
        rest=''
        ;;
    'tls rotate-ca')
        options+=' --days --force --dry-run'
        arguments=('@directories')
        ;;
    'tls show')
        arguments=('@files')
        ;;
    'user')
        verbs='list get add delete passwd grant-role revoke-role'
        ;;
    'user add')
        options+=' --new-password-file --no-password --dry-run'
        ;;
    'user delete')
        options+=' --dry-run'
        ;;
    'user passwd')
        options+=' --new-password-file --no-password --dry-run'
        ;;
    'user grant-role')
        options+=' --dry-run'
        ;;
    'user revoke-role')
        options+=' --dry-run'
        ;;
    'role')
        verbs='list get add delete grant-permission revoke-permission'
        ;;
    'role add')
        options+=' --dry-run'
        ;;
    'role delete')
        options+=' --dry-run'
        ;;
    'role grant-permission')
        options+=' --prefix --from-key --force --dry-run'
        arguments=('' 'read write readwrite' '' '')
        ;;
    'role revoke-permission')
        options+=' --prefix --from-key --force --dry-run'
        ;;
    'auth')
        verbs='status enable disable'
        ;;
    'auth enable')
        options+=' --dry-run'
        ;;
    'auth disable')
        options+=' --dry-run'
        ;;
    'feature-level')
        verbs='raise'
        ;;
    'feature-level raise')
        options+=' --if-config --dry-run --force'
        ;;
    'read-lease')
        verbs='show on off'
        ;;
    'read-lease on')
        options+=' --duration --max-drift --if-config --dry-run --force'
        ;;
    'read-lease off')
        options+=' --if-config --dry-run --force'
        ;;
    'recover')
        verbs='survey plan apply'
        ;;
    'recover survey')
        options+=' --data-dir'
        ;;
    'recover plan')
        options='--plan --overwrite -e --endpoints --context -w --write-out -y --yes -q --quiet --timeout --dial-timeout --no-headers --color --cluster --tls --cacert --cert --key --user --password-file -h --help --output -o'
        rest='@files'
        ;;
    'recover apply')
        options+=' --data-dir --dry-run'
        arguments=('@files')
        ;;
    'drill')
        verbs='list split-brain leader-loss lagging-follower rolling-restart membership quorum-loss'
        ;;
    'drill split-brain')
        options+=' --base-port --dir --keep'
        ;;
    'drill leader-loss')
        options+=' --base-port --dir --keep'
        ;;
    'drill lagging-follower')
        options+=' --base-port --dir --keep'
        ;;
    'drill rolling-restart')
        options+=' --base-port --dir --keep'
        ;;
    'drill membership')
        options+=' --base-port --dir --keep'
        ;;
    'drill quorum-loss')
        options+=' --base-port --dir --keep'
        ;;
    'bench')
        verbs='put get mixed W1 W2 W3 W4 W5 W6 W7 W8 W9 W10'
        ;;
    'bench put')
        options+=' --clients --inflight --rate --size --keys --distribution --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench get')
        options+=' --clients --inflight --rate --size --keys --distribution --warmup --duration --interval --every --keep --no-fence --stale'
        ;;
    'bench mixed')
        options+=' --clients --inflight --rate --size --keys --distribution --warmup --duration --interval --every --keep --no-fence --reads'
        ;;
    'bench W1')
        options+=' --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench W2')
        options+=' --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench W3')
        options+=' --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench W4')
        options+=' --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench W5')
        options+=' --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench W6')
        options+=' --warmup --duration --interval --every --keep --no-fence'
        ;;
    'bench W7')
        options+=' --trials --stop --dir'
        ;;
    'bench W8')
        options+=' --entries --trials --dir'
        ;;
    'bench W9')
        options+=' --warmup --duration --dir'
        ;;
    'bench W10')
        options+=' --trials --keep --no-fence'
        ;;
    'context')
        verbs='list add remove use show'
        ;;
    'context add')
        options+=' --production --force'
        ;;
    'context remove')
        arguments=('@contexts')
        ;;
    'context use')
        arguments=('@contexts')
        ;;
    'context show')
        arguments=('@contexts')
        ;;
    'shell')
        options+=' -f --file --no-history'
        arguments=('@files')
        ;;
    'completion')
        arguments=('bash zsh fish')
        ;;
    'help')
        verbs='status doctor dashboard elections log kv lock member leader restart snapshot playground health events clients trace debug wait elect once locks leases undo import export tls user role auth feature-level read-lease recover drill bench context shell completion version help exit-codes recovery'
        ;;
    'help elections')
        verbs='history watch'
        ;;
    'help log')
        verbs='show tail stats compare verify repair rebuild'
        ;;
    'help kv')
        verbs='put get del cas scan du incr txn watch history compact export import'
        ;;
    'help member')
        verbs='list show messages settings add promote demote remove replace update reconfigure can-stop'
        ;;
    'help leader')
        verbs='show transfer step-down'
        ;;
    'help snapshot')
        verbs='take list save inspect verify diff restore install'
        ;;
    'help playground')
        verbs='up down status env kill start pause resume partition slow heal destroy'
        ;;
    'help trace')
        verbs='put show'
        ;;
    'help debug')
        verbs='bundle'
        ;;
    'help locks')
        verbs='break'
        ;;
    'help leases')
        verbs='revoke'
        ;;
    'help import')
        verbs='etcd'
        ;;
    'help export')
        verbs='etcd'
        ;;
    'help tls')
        verbs='init node client renew rotate-ca show'
        ;;
    'help user')
        verbs='list get add delete passwd grant-role revoke-role'
        ;;
    'help role')
        verbs='list get add delete grant-permission revoke-permission'
        ;;
    'help auth')
        verbs='status enable disable'
        ;;
    'help feature-level')
        verbs='raise'
        ;;
    'help read-lease')
        verbs='show on off'
        ;;
    'help recover')
        verbs='survey plan apply'
        ;;
    'help drill')
        verbs='list split-brain leader-loss lagging-follower rolling-restart membership quorum-loss'
        ;;
    'help bench')
        verbs='put get mixed W1 W2 W3 W4 W5 W6 W7 W8 W9 W10'
        ;;
    'help context')
        verbs='list add remove use show'
        ;;
    esac
}

# Prints the values of kind $1, for the cluster that the options anywhere on the line name. xargs
# removes the quotes from the line, and runs nothing that is in it.
_raftctl_live() {
    local word option='' kept=()
    while IFS= read -r -d '' word && [[ $word != -- ]]; do
        case $word in
        --*=*) option=${word%%=*} word=${word#*=} ;;
        -e?*) option=-e word=${word#-e} word=${word#=} ;;
        esac
        case $option in
        -e | --endpoints | --context | --cluster | --tls | --cacert | --cert | --key | --user | --password-file | --dir) kept+=("$option" "${word/#'~/'/$HOME/}") ;;
        esac
        option=$word
    done < <(xargs printf '%s\0' <<<"${COMP_LINE:-${COMP_WORDS[*]}}")
    "${words[0]/#'~/'/$HOME/}" __complete "$1" "${kept[@]}"
}

# Adds those of the values $1 that start with $2 to COMPREPLY, each prefixed with $3. Words are not
# expanded, because some come from a cluster.
_raftctl_reply() {
    local word
    case $1 in
    @files) compopt -o default 2>/dev/null ;;
    @directories) compopt -o dirnames 2>/dev/null ;;
    @conditions)
        case $2 in
        voter=* | caught-up=*) _raftctl_reply @members "${2#*=}" "$3${2%%=*}=" ;;
        *) _raftctl_reply 'leader healthy voter= member-count= applied= caught-up=' "$2" "$3" ;;
        esac
        ;;
    @*)
        while read -r word _; do
            [[ $word != "$2"* ]] || COMPREPLY+=("$3$word")
        done < <(_raftctl_live "${1#@}" 2>/dev/null </dev/null)
        ;;
    *)
        for word in $1; do
            [[ $word != "$2"* ]] || COMPREPLY+=("$3$word")
        done
        [[ ${#COMPREPLY[@]} != 1 || ${COMPREPLY[0]} != *= ]] || compopt -o nospace 2>/dev/null
        ;;
    esac
}

_raftctl() {
    local IFS=$' \t\n' words=() arguments=() verbs options rest values
    local place='' given=0 only='' option='' word current i last breaks
    COMPREPLY=()
    _raftctl_words
    last=$((${#words[@]} - 1))
    current=${words[last]}
    _raftctl_place ''
    for ((i = 1; i < last; i++)); do
        word=${words[i]}
        if [[ $only || $word != -?* ]]; then
            if [[ ! $only && $given = 0 && $word && " $verbs " == *" $word "* ]]; then
                place=${place:+$place }$word
                _raftctl_place "$place"
            else
                given=$((given + 1))
            fi
        elif [[ $word == -- ]]; then
            only=1
        elif _raftctl_takes "$place" "$word"; then
            option=$word
            i=$((i + 1))
        fi
    done
    if ((i > last)); then
        _raftctl_takes "$place" "$option"
        _raftctl_reply "$values" "$current" ''
    elif [[ ! $only && $current == --*=* ]]; then
        ! _raftctl_takes "$place" "${current%%=*}" ||
            _raftctl_reply "$values" "${current#*=}" "${current%%=*}="
    elif [[ ! $only && $current == -* ]]; then
        _raftctl_reply "$options" "$current" ''
    else
        ((given)) || _raftctl_reply "$verbs" "$current" ''
        _raftctl_reply "${arguments[given]-$rest}" "$current" ''
    fi
    # Readline replaces only the text after the last = or : of the word.
    breaks=${COMP_WORDBREAKS//[^=:]/}
    if [[ $breaks && $current == *["$breaks"]* ]]; then
        COMPREPLY=("${COMPREPLY[@]#"${current%"${current##*["$breaks"]}"}"}")
    fi
}

complete -F _raftctl raftctl
