# Prometheus alert rules for raftd. Scrape each cluster in a job of its own, whose name starts with
# "raftd". The annotation "description" names the command to run first.
groups:
  - name: raftd
    rules:
      - alert: RaftdDown
        expr: up{job=~"raftd.*"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is down, hangs or is still starting"
          description: "next: raftctl doctor"

      - alert: RaftdAllDown
        expr: max by (job) (up{job=~"raftd.*"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No node of {{ $labels.job }} answers"
          description: "next: raftctl doctor"

      # A target that service discovery has dropped has no "up" at all. The first part names the
      # job, for an hour. The second goes on for as long as no job has a target.
      - alert: RaftdNoTargets
        expr: |
          (group by (job) (max_over_time(up{job=~"raftd.*"}[1h]))
          unless group by (job) (up{job=~"raftd.*"}))
          or on () absent(up{job=~"raftd.*"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus has no target for {{ or $labels.job "any raftd job" }}'
          description: "next: raftctl status"

      - alert: RaftdNoLeader
        expr: raftd_has_leader == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has no leader"
          description: "next: raftctl doctor"

      # A minute may hold only one sample, so the last two samples must be equal as well.
      - alert: RaftdStalled
        expr: |
          raftd_last_index > raftd_applied_index and raftd_is_leader == 1
          and idelta(raftd_applied_index[5m]) == 0 unless changes(raftd_applied_index[1m]) > 0
          or max without (code) (raftd_alarm{code="writes_stalled"}) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} leads, but completes no writes"
          description: "next: raftctl doctor"

      - alert: RaftdWritesRefused
        expr: |
          max by (job) (raftd_alarm{code="writes_refused"}) == 1
          or max by (job) (raftd_state_bytes) > 0.95 * min by (job) (raftd_state_limit_bytes > 0)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The store or the disks of {{ $labels.job }} are full"
          description: "next: raftctl health"

      # The later parts find nodes that have different digests at the same index.
      - alert: RaftdDiverged
        expr: |
          max by (job) (raftd_alarm{code="diverged"}) == 1
          or max by (job) (count by (job, index) (count_values by (job, index) ("digest",
            raftd_state_digest * on (job, instance) group_left (index)
              count_values without () ("index", raftd_state_digest_index > 0)))) > 1
          or max by (job) (count by (job, index) (count_values by (job, index) ("digest",
            raftd_checkpoint_digest * on (job, instance) group_left (index)
              count_values without () ("index", raftd_checkpoint_index > 0)))) > 1
          or max by (job) (count by (job, cluster_id, index) (
            count_values by (job, cluster_id, index) ("digest",
              (raftd_applied_digest > 0) * on (job, instance) group_left (index)
                count_values without () ("index", raftd_applied_index)
              * on (job, instance) group_right (index) raftd_cluster_info))) > 1
        labels:
          severity: critical
        annotations:
          summary: "The nodes of {{ $labels.job }} have conflicting data"
          description: "next: raftctl log compare"

      - alert: RaftdSeveralClusters
        expr: count by (job) (count by (job, cluster_id) (raftd_cluster_info)) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The nodes of {{ $labels.job }} belong to {{ $value }} clusters"
          description: "next: raftctl status"

      # Nodes that all start with empty disks form a new cluster, which looks healthy.
      - alert: RaftdClusterChanged
        expr: |
          group by (job) (
            group by (job, cluster_id) (raftd_cluster_info)
            unless group by (job, cluster_id) (count_over_time(raftd_cluster_info[7d] offset 1h)))
          and group by (job) (
            group by (job, cluster_id) (count_over_time(raftd_cluster_info[7d]))
            unless group by (job, cluster_id) (raftd_cluster_info))
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} is a new cluster, and may lack the data of the old one"
          description: "next: raftctl status"

      - alert: RaftdCannotLoseANode
        expr: min by (job) (raftd_can_lose and raftd_voters > 1) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "One more failed voter stops {{ $labels.job }}"
          description: "next: raftctl status"

      - alert: RaftdDiskStalled
        expr: raftd_alarm{code="disk_stalled"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has a disk that hangs, or takes seconds for a write"
          description: "next: raftctl doctor"

      - alert: RaftdFilesLost
        expr: raftd_alarm{code=~"files_lost|directory_lost"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has lost files; do not stop it"
          description: "next: raftctl doctor"

      - alert: RaftdFollowerStalled
        expr: raftd_alarm{code="stalled"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} leads, and a follower stores none of its entries"
          description: "next: raftctl doctor"

      - alert: RaftdNodeKeepsFailing
        expr: raftd_alarm{code="keeps_failing"} == 1
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} leads, and delays the repair of a node that keeps losing its data"
          description: "next: raftctl doctor"

      # The links to a node that is down are no news.
      - alert: RaftdLinkBroken
        expr: raftd_alarm{code="no_connection"} == 1 unless on (job) up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot connect to another member"
          description: "next: raftctl doctor"

      # The limit leaves room for a rolling restart.
      - alert: RaftdLeaderChanges
        expr: max by (job) (increase(raftd_leader_changes_total[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} changed its leader more than 5 times in 15 minutes"
          description: "next: raftctl elections"

      - alert: RaftdFsyncSlow
        expr: histogram_quantile(0.99, rate(raftd_fsync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary:
            "The slowest fsyncs of {{ $labels.instance }} take {{ $value | humanizeDuration }}"
          description: "next: raftctl doctor"

      - alert: RaftdRequestsSlow
        expr: |
          histogram_quantile(0.99,
            sum by (job, le) (rate(raftd_request_seconds_bucket{type!="other"}[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The slowest requests to {{ $labels.job }} take {{ $value | humanizeDuration }}"
          description: "next: raftctl doctor"

      # A redirect, a missing key or an invalid request is no failure of the cluster.
      - alert: RaftdRequestsFail
        expr: |
          sum by (job) (rate(raftd_requests_total{type!="other",
            code=~"NO_LEADER|NO_QUORUM|UNKNOWN_OUTCOME|BUSY|NO_SPACE|STATE_FULL"}[5m]))
          / sum by (job) (rate(raftd_requests_total{type!="other"}[5m])) > 0.05
        for: 6m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.job }} fail"
          description: "next: raftctl health"

      - alert: RaftdPeerBehind
        expr: |
          max by (job, peer) (raftd_peer_lag_entries > 10000 or raftd_peer_contact_seconds > 10)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.job }} does not keep up with the leader"
          description: "next: raftctl status -o wide"

      - alert: RaftdDiskFillsUp
        expr: |
          raftd_disk_free_bytes < raftd_disk_needed_bytes
          or predict_linear(raftd_disk_room_bytes[30m], 4 * 3600) < 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full, or will be in 4 hours"
          description: "next: raftctl log stats"

      - alert: RaftdStoreFillsUp
        expr: max by (job) (raftd_alarm{code="state_size"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The state of {{ $labels.job }} is near its limit, or too large for a heap"
          description: "next: raftctl health"

      # A node misses backups while it is down, so only nodes that know the newest backup count.
      - alert: RaftdCertificateOrBackup
        expr: |
          raftd_alarm{code=~"certificate_expires|certificate_unusable"} == 1
          or (raftd_alarm{code="backup_overdue"} == 1
            and on (job, instance) raftd_backup_timestamp_seconds + 60
              > on (job) group_left max by (job) (raftd_backup_timestamp_seconds))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.code }}"
          description: "next: raftctl doctor"

      # This covers each reason of raftctl health that has no rule of its own.
      - alert: RaftdDegraded
        expr: |
          raftd_alarm{code!~"not_formed|no_leader|writes_refused|diverged|unreachable|low_disk",
            code!~"writes_stalled|disk_stalled|stalled|no_connection|keeps_failing",
            code!~"files_lost|directory_lost",
            code!~"state_size|certificate_expires|certificate_unusable|backup_overdue"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports {{ $labels.code }}"
          description: "next: raftctl health"

      - alert: RaftdWatchesCancelled
        expr: increase(raftd_watches_cancelled_total[30m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cancelled a watch whose client did not read"
          description: "next: raftctl status -o wide"
