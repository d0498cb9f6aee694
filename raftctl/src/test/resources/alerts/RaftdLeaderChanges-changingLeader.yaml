# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdLeaderChanges",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdLeaderChanges",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdLeaderChanges",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_leader_changes_total{job="raftd",instance="n1"}
        values: 2+0x12 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22+0x20
      - series: raftd_leader_changes_total{job="raftd",instance="n2"}
        values: 2+0x12 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22+0x20
      - series: raftd_leader_changes_total{job="raftd",instance="n3"}
        values: 2+0x12 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22+0x20
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
