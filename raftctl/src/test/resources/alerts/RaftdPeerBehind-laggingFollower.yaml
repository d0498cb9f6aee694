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
        values: 0.035 0+0x1 0.021+0x1 0+0x3 0.038 0.047 0.039 0+0x10 0.01 0+0x2
          0.01 0 0.01 0+0x4 0.014 0+0x6 0.005 0 0.007 0+0x1 0.008 0.005
          0+0x2
      - series: raftd_peer_contact_seconds{job="raftd",instance="n1",peer="n3"}
        values: 0 0.112 0.066 0+0x4 0.014 0.024 0 0.039 0 0.028 0 0.003 0.065
          0.052 0.006 0.033 0.04 0.007 0.033 0.042 0.015 0.03 0.047 0.038
          0.046 0.062 0.022 0.044 0 0.014 0.001 0.086 0.05 0.042 0.04 0
          0.052 0.076 0.037 0.005 0.01 0 0.007 0.043 0+0x1 0.046 0.081
          0.022
      - series: raftd_peer_lag_entries{job="raftd",instance="n1",peer="n2"}
        values: 1 0+0x2 1 0+0x3 1+0x1 0+0x41
      - series: raftd_peer_lag_entries{job="raftd",instance="n1",peer="n3"}
        values: 0 1+0x1 0+0x4 1 0+0x1 1 0 10132 10133 10134 10135 10136 10137
          10138 10139 10140 10141 10142 10143 10144 10145 10146 10147 10148
          10149 10150 10151 1+0x5 0 1+0x7 0+0x1 1+0x2
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
