# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdRequestsSlow",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdRequestsSlow",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdRequestsSlow",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="+Inf"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.0005"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.001"}
        values: 0+0x32 1+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.0025"}
        values: 0+0x32 1+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.005"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.01"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.025"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.05"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.1"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.25"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="0.5"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="1"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="other",le="5"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="+Inf"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24
          25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45
          46 47 48 49 50 51 52 53
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.0005"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.001"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.0025"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.005"}
        values: 0+0x7 1+0x1 2 3 4+0x20 5 6+0x1 7+0x1 8+0x1 9+0x2 10 11+0x1 12
          13 14 15+0x1 16 17
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.01"}
        values: 0 1 2 3 4 5 6 7 8 9 10 11 12+0x20 13 14 15 16 17 18 19 20 21
          22 23 24 25 26 27 28 29 30 31 32
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.025"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13+0x20 14 15 16 17 18 19 20 21 22
          23 24 25 26 27 28 29 30 31 32 33
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.05"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13+0x20 14 15 16 17 18 19 20 21 22
          23 24 25 26 27 28 29 30 31 32 33
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.1"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13+0x20 14 15 16 17 18 19 20 21 22
          23 24 25 26 27 28 29 30 31 32 33
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.25"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13+0x20 14 15 16 17 18 19 20 21 22
          23 24 25 26 27 28 29 30 31 32 33
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="0.5"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13+0x20 14 15 16 17 18 19 20 21 22
          23 24 25 26 27 28 29 30 31 32 33
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="1"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24
          25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45
          46 47 48 49 50 51 52 53
      - series: raftd_request_seconds_bucket{job="raftd",instance="n1",type="put",le="5"}
        values: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24
          25 26 27 28 29 30 31 32 33 34 35 36 37 38 39 40 41 42 43 44 45
          46 47 48 49 50 51 52 53
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="+Inf"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.0005"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.001"}
        values: 0+0x32 1+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.0025"}
        values: 0+0x32 1+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.005"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.01"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.025"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.05"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.1"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.25"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="0.5"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="1"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n2",type="other",le="5"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="+Inf"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.0005"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.001"}
        values: 0+0x52
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.0025"}
        values: 0+0x32 1+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.005"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.01"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.025"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.05"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.1"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.25"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="0.5"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="1"}
        values: 1+0x12 2+0x19 3+0x19
      - series: raftd_request_seconds_bucket{job="raftd",instance="n3",type="other",le="5"}
        values: 1+0x12 2+0x19 3+0x19
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
