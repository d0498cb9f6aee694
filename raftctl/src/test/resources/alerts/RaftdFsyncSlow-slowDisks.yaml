# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdFsyncSlow",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdFsyncSlow",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdFsyncSlow",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="+Inf"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35 37 38 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 58 59 60 61 62 63 64 65 66
          67 68 69 70 71 72 73 74 75 76 77
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.0005"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.001"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.0025"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.005"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.01"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.025"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.05"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.1"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35+0x20 37 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.25"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35 37 38 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 58 59 60 61 62 63 64 65 66
          67 68 69 70 71 72 73 74 75 76 77
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="0.5"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35 37 38 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 58 59 60 61 62 63 64 65 66
          67 68 69 70 71 72 73 74 75 76 77
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="1"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35 37 38 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 58 59 60 61 62 63 64 65 66
          67 68 69 70 71 72 73 74 75 76 77
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n1",le="5"}
        values: 16 18 20 22 24 25 27 29 30 32 33 34 35 37 38 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 58 59 60 61 62 63 64 65 66
          67 68 69 70 71 72 73 74 75 76 77
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="+Inf"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37 39 40 41 42 43 44 45 46
          47 48 49 50 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 67 68
          69 70 71 72 73 74 75 76 77 78 79
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.0005"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.001"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.0025"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.005"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.01"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.025"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.05"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.1"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37+0x20 39 40 41 42 43 44
          45 46 47 48 49 50 51 52 53 54 55 56 57 58
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.25"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37 39 40 41 42 43 44 45 46
          47 48 49 50 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 67 68
          69 70 71 72 73 74 75 76 77 78 79
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="0.5"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37 39 40 41 42 43 44 45 46
          47 48 49 50 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 67 68
          69 70 71 72 73 74 75 76 77 78 79
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="1"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37 39 40 41 42 43 44 45 46
          47 48 49 50 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 67 68
          69 70 71 72 73 74 75 76 77 78 79
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n2",le="5"}
        values: 16 18 20 22 24 26 28 30 31 33 34 35 37 39 40 41 42 43 44 45 46
          47 48 49 50 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 67 68
          69 70 71 72 73 74 75 76 77 78 79
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="+Inf"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 37 38 39 40 42 43 44 45
          46 47 48 49 50 51 52 53 54 55 56 57 59 60 61 62 63 64 65 66 67
          68 69 70 71 72 73 74 75 76 77 78
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.0005"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.001"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.0025"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.005"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.01"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.025"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.05"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.1"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 36+0x19 38 39 40 41 42
          43 44 45 46 47 48 49 50 51 52 53 54 55 56 57
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.25"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 37 38 39 40 42 43 44 45
          46 47 48 49 50 51 52 53 54 55 56 57 59 60 61 62 63 64 65 66 67
          68 69 70 71 72 73 74 75 76 77 78
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="0.5"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 37 38 39 40 42 43 44 45
          46 47 48 49 50 51 52 53 54 55 56 57 59 60 61 62 63 64 65 66 67
          68 69 70 71 72 73 74 75 76 77 78
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="1"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 37 38 39 40 42 43 44 45
          46 47 48 49 50 51 52 53 54 55 56 57 59 60 61 62 63 64 65 66 67
          68 69 70 71 72 73 74 75 76 77 78
      - series: raftd_fsync_seconds_bucket{job="raftd",instance="n3",le="5"}
        values: 17 18 20 22 24 25 27 29 30 31 32 33 35 37 38 39 40 42 43 44 45
          46 47 48 49 50 51 52 53 54 55 56 57 59 60 61 62 63 64 65 66 67
          68 69 70 71 72 73 74 75 76 77 78
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
