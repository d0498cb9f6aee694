# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdCertificateOrBackup",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdCertificateOrBackup",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdCertificateOrBackup",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_alarm{job="raftd",instance="n1",code="accepts_plain"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="alarm"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="backup_overdue"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="certificate_expires"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="certificate_unusable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="diverged"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="lagging"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="low_disk"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="no_leader"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="not_formed"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="rebuilding"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="state_size"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="unreachable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="writes_refused"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="accepts_plain"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="alarm"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="backup_overdue"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="certificate_expires"}
        values: 0+0x12 1+0x19 0+0x19
      - series: raftd_alarm{job="raftd",instance="n2",code="certificate_unusable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="diverged"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="lagging"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="low_disk"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="no_leader"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="not_formed"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="rebuilding"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="state_size"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="unreachable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="writes_refused"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="accepts_plain"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="alarm"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="backup_overdue"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="certificate_expires"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="certificate_unusable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="diverged"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="lagging"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="low_disk"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="no_leader"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="not_formed"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="rebuilding"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="state_size"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="unreachable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="writes_refused"}
        values: 0+0x52
      - series: raftd_backup_timestamp_seconds{job="raftd",instance="n1"}
        values: 0+0x52
      - series: raftd_backup_timestamp_seconds{job="raftd",instance="n2"}
        values: 0+0x52
      - series: raftd_backup_timestamp_seconds{job="raftd",instance="n3"}
        values: 0+0x52
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
