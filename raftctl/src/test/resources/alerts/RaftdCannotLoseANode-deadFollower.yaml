# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdCannotLoseANode",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdCannotLoseANode",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdCannotLoseANode",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_can_lose{job="raftd",instance="n1"}
        values: 1+0x12 0+0x19 1+0x19
      - series: raftd_voters{job="raftd",instance="n1"}
        values: 3+0x52
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x12 0+0x19 1+0x19
