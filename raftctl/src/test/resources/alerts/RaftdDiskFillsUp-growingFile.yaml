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
        values: 1057566720+0x12 1041838080 1026109440 1010380800 994652160 978923520
          963194880 947466240 931737600 916008960 900280320 884551680 868823040
          853094400 837365760 821637120 805908480 790179840 774451200 758722560
          742993920 1057566720+0x19
      - series: raftd_disk_free_bytes{job="raftd",instance="n2"}
        values: 1057566720+0x12 1041838080 1026109440 1010380800 994652160 978923520
          963194880 947466240 931737600 916008960 900280320 884551680 868823040
          853094400 837365760 821637120 805908480 790179840 774451200 758722560
          742993920 1057566720+0x19
      - series: raftd_disk_free_bytes{job="raftd",instance="n3"}
        values: 1057566720+0x12 1041838080 1026109440 1010380800 994652160 978923520
          963194880 947466240 931737600 916008960 900280320 884551680 868823040
          853094400 837365760 821637120 805908480 790179840 774451200 758722560
          742993920 1057566720+0x19
      - series: raftd_disk_needed_bytes{job="raftd",instance="n1"}
        values: 61861888+0x52
      - series: raftd_disk_needed_bytes{job="raftd",instance="n2"}
        values: 61861888+0x52
      - series: raftd_disk_needed_bytes{job="raftd",instance="n3"}
        values: 61861888+0x52
      - series: raftd_disk_room_bytes{job="raftd",instance="n1"}
        values: 1062813696+0x12 1054892032 1042407424 1031356416 1012506624 991424512
          969785344 964743168 946008064 926060544 916332544 901083136 889798656
          863707136 843390976 837373952 811155456 795426816 779698176 771137536
          760733696 1062813696+0x19
      - series: raftd_disk_room_bytes{job="raftd",instance="n2"}
        values: 1062813696+0x12 1052954624 1039245312 1031356416 1012506624 991424512
          968441856 962863104 944451584 921821184 915329024 898334720 889798656
          860946432 842612736 837373952 811155456 795426816 779698176 769085440
          759668736 1062813696+0x19
      - series: raftd_disk_room_bytes{job="raftd",instance="n3"}
        values: 1062813696+0x12 1052954624 1039245312 1015627776 1008218112 986710016
          968441856 953237504 936984576 921255936 905527296 892243968 884449280
          858341376 842612736 832618496 811155456+0x1 779698176 763969536
          748240896 1062813696+0x19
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
