# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdRequestsFail",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdRequestsFail",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdRequestsFail",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_requests_total{job="raftd",instance="n1",code="NO_LEADER",type="put"}
        values: stale _ _ _ _ _ _ _ _ _ _ _ _ 4 8 12 16 20 24 27 31 34 38 41
          45 49 53 57 61 65 69 72 76+0x20
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="cas"}
        values: 0+0x52
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="delete"}
        values: 0+0x52
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="get"}
        values: 0+0x52
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="increment"}
        values: 0+0x52
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="other"}
        values: 1+0x52
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="put"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13+0x20 14 15 16 17 18 19 20 21 22
          23 24 25 26 27 28 29 30 31 32 33
      - series: raftd_requests_total{job="raftd",instance="n1",code="OK",type="scan"}
        values: 0+0x52
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="cas"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="delete"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="get"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="increment"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="other"}
        values: 2+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="put"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n2",code="OK",type="scan"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="cas"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="delete"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="get"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="increment"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="other"}
        values: 1+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="put"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: raftd_requests_total{job="raftd",instance="n3",code="OK",type="scan"}
        values: 0+0x12 stale _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ _ 0+0x19
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x12 0+0x19 1+0x19
      - series: up{job="raftd",instance="n3"}
        values: 1+0x12 0+0x19 1+0x19
