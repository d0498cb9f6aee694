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
        values: 1057566720+0x12 46739456+0x19 1057566720+0x19
      - series: raftd_disk_free_bytes{job="raftd",instance="n2"}
        values: 1057566720+0x12 46739456+0x19 1057566720+0x19
      - series: raftd_disk_free_bytes{job="raftd",instance="n3"}
        values: 1057566720+0x12 46739456+0x19 1057566720+0x19
      - series: raftd_disk_needed_bytes{job="raftd",instance="n1"}
        values: 61861888 61862460 61862940 61863420 61863900 61864380+0x1 61864860
          61865820 61866300+0x1 61867260+0x1 61868220 61868700+0x1 61869180
          61870140 61870620+0x1 61871580+0x1 61872540+0x2 61873500+0x1
          61874460 61875420+0x1 61876380+0x1 61876860 61877820 61878300+0x1
          61879260 61879740+0x1 61880220+0x1 61881660+0x1 61882620 61883100
          61883580 61884060 61884540 61885020+0x1 61885980 61886460+0x1
      - series: raftd_disk_needed_bytes{job="raftd",instance="n2"}
        values: 61862460+0x1 61862940 61863420 61863900 61864380 61865340 61865820+0x1
          61866300+0x1 61867260+0x1 61868700+0x1 61869660+0x1 61870140
          61870620+0x1 61871580+0x1 61872540+0x1 61873980+0x2 61874940
          61875900+0x1 61876380+0x1 61877340 61877820 61878300+0x1 61879260
          61879740+0x2 61881180 61881660+0x1 61882620 61883100 61884060+0x1
          61884540+0x1 61885500 61885980 61886460 61887420
      - series: raftd_disk_needed_bytes{job="raftd",instance="n3"}
        values: 61862460+0x1 61863420+0x1 61864380+0x1 61864860 61865820+0x1
          61866300 61867260+0x1 61867740 61868700+0x1 61869180 61869660
          61870620+0x1 61871100+0x1 61872060+0x2 61873500+0x1 61874460
          61875420+0x2 61876380 61876860 61877820+0x1 61878300 61878780
          61879260+0x1 61880220+0x1 61881660+0x1 61882140+0x1 61883100
          61883580 61884060 61884540 61885020 61885500 61886460+0x1 61886940
      - series: raftd_disk_room_bytes{job="raftd",instance="n1"}
        values: 1062813696+0x12 51986432+0x19 1062813696+0x19
      - series: raftd_disk_room_bytes{job="raftd",instance="n2"}
        values: 1062813696+0x12 51986432+0x19 1062813696+0x19
      - series: raftd_disk_room_bytes{job="raftd",instance="n3"}
        values: 1062813696+0x12 51986432+0x19 1062813696+0x19
      - series: raftd_log_bytes{job="raftd",instance="n1"}
        values: 5246976+0x52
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
