# Recorded by AlertFaultsIT. Do not edit.
rule_files: [../../../dist/monitoring/alerts.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: group(ALERTS{alertname="RaftdCertificateOrBackup",alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: group(ALERTS{alertname="RaftdCertificateOrBackup",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: group(ALERTS{alertname="RaftdCertificateOrBackup",alertstate="firing"})
        eval_time: 52m
        exp_samples: []
    input_series:
      - series: raftd_alarm{job="raftd",instance="n1",code="accepts_plain"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="alarm"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="backup_overdue"}
        values: 0+0x12 1+0x19 0+0x19
      - series: raftd_alarm{job="raftd",instance="n1",code="certificate_expires"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="certificate_unusable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="diverged"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="lagging"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="low_disk"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="no_leader"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="not_formed"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="rebuilding"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="state_size"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="unreachable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n1",code="writes_refused"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="accepts_plain"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="alarm"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="backup_overdue"}
        values: 0+0x12 1+0x19 0+0x19
      - series: raftd_alarm{job="raftd",instance="n2",code="certificate_expires"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="certificate_unusable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="diverged"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="lagging"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="low_disk"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="no_leader"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="not_formed"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="rebuilding"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="state_size"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="unreachable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n2",code="writes_refused"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="accepts_plain"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="alarm"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="backup_overdue"}
        values: 0+0x12 1+0x19 0+0x19
      - series: raftd_alarm{job="raftd",instance="n3",code="certificate_expires"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="certificate_unusable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="diverged"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="lagging"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="low_disk"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="no_leader"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="not_formed"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="rebuilding"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="state_size"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="unreachable"}
        values: 0+0x52
      - series: raftd_alarm{job="raftd",instance="n3",code="writes_refused"}
        values: 0+0x52
      - series: raftd_backup_timestamp_seconds{job="raftd",instance="n1"}
        values: 1.798178424726E9 1.798178425165E9 1.798178425351E9 1.798178425496E9
          1.798178425652E9 1.798178425825E9 1.798178426107E9 1.798178426255E9
          1.798178426479E9 1.798178426721E9 1.798178426902E9 1.798178427098E9
          1.798178427259E9+0x20 1.79817843467E9 1.798178434839E9 1.798178435091E9
          1.798178435313E9 1.798178435558E9 1.79817843571E9 1.798178435865E9
          1.798178436016E9 1.798178436161E9 1.798178436438E9 1.798178436585E9
          1.798178436728E9 1.798178436877E9 1.798178437008E9 1.798178437139E9
          1.798178437273E9 1.798178437453E9 1.798178437589E9 1.798178437756E9
          1.798178437914E9
      - series: raftd_backup_timestamp_seconds{job="raftd",instance="n2"}
        values: 1.798178424728E9 1.798178425166E9 1.798178425345E9 1.798178425494E9
          1.798178425656E9 1.798178425817E9 1.798178426106E9 1.798178426259E9
          1.798178426479E9 1.798178426722E9 1.798178426902E9 1.7981784271E9
          1.798178427261E9+0x20 1.798178434671E9 1.798178434843E9 1.798178435089E9
          1.798178435306E9 1.798178435559E9 1.798178435713E9 1.79817843587E9
          1.798178436009E9 1.798178436162E9 1.798178436437E9 1.798178436584E9
          1.798178436729E9 1.798178436878E9 1.798178437009E9 1.798178437139E9
          1.798178437277E9 1.798178437455E9 1.798178437589E9 1.798178437756E9
          1.798178437915E9
      - series: raftd_backup_timestamp_seconds{job="raftd",instance="n3"}
        values: 1.798178424741E9 1.798178425167E9 1.798178425346E9 1.798178425497E9
          1.798178425653E9 1.79817842582E9 1.798178426102E9 1.798178426259E9
          1.798178426489E9 1.798178426724E9 1.798178426903E9 1.798178427097E9
          1.798178427262E9+0x20 1.798178434673E9 1.798178434845E9 1.79817843509E9
          1.79817843531E9 1.798178435559E9 1.798178435714E9 1.79817843587E9
          1.798178436008E9 1.798178436163E9 1.798178436438E9 1.798178436588E9
          1.798178436728E9 1.798178436878E9 1.798178437008E9 1.798178437141E9
          1.798178437278E9 1.798178437454E9 1.79817843759E9 1.798178437761E9
          1.798178437916E9
      - series: up{job="raftd",instance="n1"}
        values: 1+0x52
      - series: up{job="raftd",instance="n2"}
        values: 1+0x52
      - series: up{job="raftd",instance="n3"}
        values: 1+0x52
