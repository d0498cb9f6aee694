# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdDiskFillsUp",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdDiskFillsUp",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdDiskFillsUp",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_disk_free_bytes{job="raftd",instance="n1"}
        values: 1060704256 1057558528+0x11 403247104+0x19 1057558528+0x19
      - series: raftd_disk_free_bytes{job="raftd",instance="n2"}
        values: 1057558528+0x12 403247104+0x19 1057558528+0x19
      - series: raftd_disk_free_bytes{job="raftd",instance="n3"}
        values: 1057558528+0x12 403247104+0x19 1057558528+0x19
      - series: raftd_log_bytes{job="raftd",instance="n1"}
        values: 4198400 5246976+0x51
      - series: raftd_log_bytes{job="raftd",instance="n2"}
        values: 5246976+0x52
      - series: raftd_log_bytes{job="raftd",instance="n3"}
        values: 5246976+0x52
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
