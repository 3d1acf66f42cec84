# Each alert fires when it should and stays silent otherwise: promtool test rules alerts-test.yml

rule_files:
  - alerts.yml

evaluation_interval: 1m

tests:
  - name: a node that does not answer
    interval: 1m
    input_series:
      - series: 'up{job="kukuri", instance="seed:9464"}'
        values: '1 0x5'
      - series: 'up{job="other", instance="nas:9100"}'
        values: '0x6'
    alert_rule_test:
      - alertname: KukuriDown
        eval_time: 2m
      - alertname: KukuriDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: kukuri, instance: 'seed:9464'}
            exp_annotations:
              summary: seed:9464 does not answer
              do: see the log of the node, and whether `kukuri up` runs with --metrics

  - name: a node that starts again and again
    interval: 1m
    input_series:
      - series: 'kukuri_uptime_seconds{instance="seed:9464"}'
        values: '60 120 5 65 5 65 5 65'
      - series: 'kukuri_uptime_seconds{instance="peer-1:9464"}'
        values: '60 120 5 65 125 185 245 305'
    alert_rule_test:
      - alertname: KukuriRestarts
        eval_time: 5m
      - alertname: KukuriRestarts
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464'}
            exp_annotations:
              summary: seed:9464 started 3 times in 30 minutes
              do: see the end of its log before each start

  - name: a full disk
    interval: 1m
    input_series:
      - series: 'kukuri_topic_stalled{instance="seed:9464", topic="lobby", visibility="public"}'
        values: '0 1x5'
      - series: 'kukuri_topic_stalled{instance="seed:9464", topic="family", visibility="private"}'
        values: '0x6'
    alert_rule_test:
      - alertname: KukuriStoresNothing
        eval_time: 2m
      - alertname: KukuriStoresNothing
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, instance: 'seed:9464', topic: lobby, visibility: public}
            exp_annotations:
              summary: "seed:9464 cannot store what members of #lobby send"
              do: run `kukuri status` there; most often the disk is full

  - name: a topic without a member, and one whose members differ
    interval: 1m
    input_series:
      - series: 'kukuri_topic_neighbours{instance="seed:9464", topic="lobby", visibility="public"}'
        values: '0x70'
      - series: 'kukuri_topic_complete_with{instance="seed:9464", topic="lobby", visibility="public"}'
        values: '0x70'
      - series: 'kukuri_topic_neighbours{instance="seed:9464", topic="home", visibility="public"}'
        values: '2x70'
      - series: 'kukuri_topic_complete_with{instance="seed:9464", topic="home", visibility="public"}'
        values: '0x70'
      - series: 'kukuri_topic_neighbours{instance="seed:9464", topic="garden", visibility="public"}'
        values: '2x70'
      - series: 'kukuri_topic_complete_with{instance="seed:9464", topic="garden", visibility="public"}'
        values: '1x70'
    alert_rule_test:
      - alertname: KukuriAlone
        eval_time: 59m
      - alertname: KukuriAlone
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464', topic: lobby, visibility: public}
            exp_annotations:
              summary: "seed:9464 has had no member of #lobby for an hour"
              do: run `kukuri explain` with the topic there; if nobody else should be online, ignore this
      - alertname: KukuriOutOfStep
        eval_time: 14m
      - alertname: KukuriOutOfStep
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464', topic: home, visibility: public}
            exp_annotations:
              summary: "seed:9464 is connected in #home, but holds other posts than everybody else"
              do: run `kukuri status` there; it names a wrong clock and a database that takes nothing

  - name: the DHT is lost, and one that was never used
    interval: 1m
    input_series:
      - series: 'kukuri_dht_nodes{instance="seed:9464"}'
        values: '40 0x20'
      - series: 'kukuri_dht_nodes{instance="lan:9464"}'
        values: '0x21'
    alert_rule_test:
      - alertname: KukuriDhtLost
        eval_time: 15m
      - alertname: KukuriDhtLost
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464'}
            exp_annotations:
              summary: seed:9464 has lost the DHT
              do: run `kukuri doctor` there, and see whether the firewall lets UDP out

  - name: posts that come late
    interval: 1m
    input_series:
      - series: 'kukuri_post_delivery_seconds_bucket{instance="seed:9464", le="0.1"}'
        values: '0x40'
      - series: 'kukuri_post_delivery_seconds_bucket{instance="seed:9464", le="10.0"}'
        values: '0+6x40'
      - series: 'kukuri_post_delivery_seconds_bucket{instance="seed:9464", le="+Inf"}'
        values: '0+6x40'
      - series: 'kukuri_post_delivery_seconds_bucket{instance="peer-1:9464", le="0.1"}'
        values: '0+6x40'
      - series: 'kukuri_post_delivery_seconds_bucket{instance="peer-1:9464", le="10.0"}'
        values: '0+6x40'
      - series: 'kukuri_post_delivery_seconds_bucket{instance="peer-1:9464", le="+Inf"}'
        values: '0+6x40'
    alert_rule_test:
      - alertname: KukuriPostsLate
        eval_time: 10m
      - alertname: KukuriPostsLate
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464'}
            exp_annotations:
              summary: one post in twenty reaches seed:9464 after 9.505s or later
              do: "run `kukuri status` there: a clock may be wrong, here or at a member"

  - name: a node that grows
    interval: 1m
    input_series:
      - series: 'process_resident_memory_bytes{job="kukuri", instance="seed:9464"}'
        values: '2147483648x20'
      - series: 'process_resident_memory_bytes{job="kukuri", instance="peer-1:9464"}'
        values: '50000000x20'
    alert_rule_test:
      - alertname: KukuriMemory
        eval_time: 14m
      - alertname: KukuriMemory
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: kukuri, instance: 'seed:9464'}
            exp_annotations:
              summary: seed:9464 uses 2GiB of memory
              do: keep its log, start it again, and report the bug

  - name: a write that reaches nobody
    interval: 1m
    input_series:
      - series: 'kukuri_topic_unconfirmed_age_seconds{instance="seed:9464", topic="lab"}'
        values: '3540+60x10'
      - series: 'kukuri_topic_unconfirmed_age_seconds{instance="peer-1:9464", topic="lab"}'
        values: '3540 3600 3660 0x8'
    alert_rule_test:
      - alertname: KukuriUnconfirmed
        eval_time: 6m
      - alertname: KukuriUnconfirmed
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464', topic: lab}
            exp_annotations:
              summary: 'no member of #lab has confirmed what seed:9464 wrote 1h 6m 0s ago'
              do: run `kukuri sync` with the topic there; until a member has the write, it may exist only on that disk

  - name: backups that have stopped
    interval: 1m
    input_series:
      - series: 'kukuri_backup_age_seconds{instance="seed:9464"}'
        values: '345600+60x70'
      - series: 'kukuri_backup_age_seconds{instance="peer-1:9464"}'
        values: '86400+60x70'
    alert_rule_test:
      - alertname: KukuriBackupOld
        eval_time: 59m
      - alertname: KukuriBackupOld
        eval_time: 60m
        exp_alerts:
          - exp_labels: {severity: warning, instance: 'seed:9464'}
            exp_annotations:
              summary: the last backup of seed:9464 is 4d 1h 0m 0s old
              do: run `kukuri doctor` there; it says why automatic backups fail
