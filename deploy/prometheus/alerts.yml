# Alerts for nodes that should always run. `do` says what to do about each.
# Prometheus shows them on its page "Alerts"; an Alertmanager can send them to you.

groups:
  - name: kukuri
    rules:
      - alert: KukuriDown
        expr: up{job="kukuri"} == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          do: "see the log of the node, and whether `kukuri up` runs with --metrics"

      - alert: KukuriRestarts
        expr: resets(kukuri_uptime_seconds[30m]) >= 3
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} started {{ $value }} times in 30 minutes"
          do: "see the end of its log before each start"

      - alert: KukuriStoresNothing
        expr: kukuri_topic_stalled == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot store what members of #{{ $labels.topic }} send"
          do: "run `kukuri status` there; most often the disk is full"

      - alert: KukuriAlone
        expr: kukuri_topic_neighbours == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has had no member of #{{ $labels.topic }} for an hour"
          do: "run `kukuri explain` with the topic there; if nobody else should be online, ignore this"

      - alert: KukuriOutOfStep
        expr: kukuri_topic_neighbours > 0 and kukuri_topic_complete_with == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is connected in #{{ $labels.topic }}, but holds other posts than everybody else"
          do: "run `kukuri status` there; it names a wrong clock and a database that takes nothing"

      - alert: KukuriUnconfirmed
        expr: kukuri_topic_unconfirmed_age_seconds > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "no member of #{{ $labels.topic }} has confirmed what {{ $labels.instance }} wrote {{ $value | humanizeDuration }} ago"
          do: "run `kukuri sync` with the topic there; until a member has the write, it may exist only on that disk"

      - alert: KukuriBackupOld
        expr: kukuri_backup_age_seconds > 3 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the last backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          do: "run `kukuri doctor` there; it says why automatic backups fail"

      - alert: KukuriDhtLost
        expr: kukuri_dht_nodes == 0 and max_over_time(kukuri_dht_nodes[1d]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost the DHT"
          do: "run `kukuri doctor` there, and see whether the firewall lets UDP out"

      - alert: KukuriPostsLate
        expr: histogram_quantile(0.95, sum by (instance, le) (rate(kukuri_post_delivery_seconds_bucket[15m]))) > 5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "one post in twenty reaches {{ $labels.instance }} after {{ $value | humanizeDuration }} or later"
          do: "run `kukuri status` there: a clock may be wrong, here or at a member"

      - alert: KukuriMemory
        expr: process_resident_memory_bytes{job="kukuri"} > 1e9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanize1024 }}B of memory"
          do: "keep its log, start it again, and report the bug"
