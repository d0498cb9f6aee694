# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdPeerBehind",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdPeerBehind",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdPeerBehind",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_peer_contact_seconds{job="raftd",instance="n1",peer="n2"}
        values: 0.01 0+0x4 0.003 0 0.08 0.019 0.011 0 0.058 0+0x4 0.007 0.01
          0 0.011 0.015 0.007 0+0x1 0.003 0+0x6 0.008 0+0x3 0.005 0+0x4
          0.008 0 0.008 0 0.011 0 0.001 0
      - series: raftd_peer_contact_seconds{job="raftd",instance="n1",peer="n3"}
        values: 0.01 0.057 0.045 0+0x2 0.012 0.001 0+0x1 0.058 0+0x1 10.147 10.19
          10.253 10.318 10.408 10.492 10.569 10.677 10.775 10.879 10.955
          11.009 11.073 11.127 11.273 11.339 11.401 11.46 11.521 11.578
          0.033 0 0.002 0.023 0.049 0.032 0 0.046 0 0.028 0.037 0.009 0
          0.075 0.048 0 0.079 0+0x1 0.016
      - series: raftd_peer_lag_entries{job="raftd",instance="n1",peer="n2"}
        values: 0+0x3 1 0+0x2 1 0+0x2 1 0+0x39
      - series: raftd_peer_lag_entries{job="raftd",instance="n1",peer="n3"}
        values: 0 1+0x1 0+0x6 1 0+0x1 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16
          17 18 19 20 1 0 1+0x3 0 1 0 1+0x2 0 1+0x1 0 1 0+0x1 1
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x12 0+0x19 1+0x19
