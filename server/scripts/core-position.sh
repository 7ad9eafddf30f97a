# shellcheck shell=sh disable=SC2154 # the other libraries declare the variables
# How current a node's files are. An AOF holds no replication offset, so one is recorded beside it while the server runs.
# This is a part of core-data.sh.
#
# The state file "alive" holds SINCE ROLE HISTORY OFFSET AOF-SIZE TAIL-SIZE. HISTORY is a replication id, and SINCE the Unix time at which
# the node first had it. With the role "empty", the node had no data, and the position is its master's when it began to copy that.
# TAIL-SIZE is that of tail_size if a rewrite or a first sync is about to replace the AOF, and otherwise "-".

position_since=0 position_role='' position_history='' position_offset=0 position_size=0 position_tail=-

read_position() {
  read_line "$STATE_DIR/alive"
  # shellcheck disable=SC2086 # six words, or none
  set -- $REPLY
  [ $# = 6 ] || set -- 0 slave - 0 0 -
  position_since=$1 position_role=$2 position_history=$3 position_offset=$4 position_size=$5 position_tail=$6
}

# write_position: overwrites the file in place, which needs no room on the disk.
write_position() {
  printf '%-120s\n' "$position_since $position_role $position_history $position_offset $position_size $position_tail" 1<>"$STATE_DIR/alive"
} 2>/dev/null

# tail_size: prints the size of the AOF's newest part, the only one that outlasts a rewrite. Redis 6.2 has no parts, and gives "-".
tail_size() { stat_files '%y %n %s' appended | LC_ALL=C sort | awk '{ size = $NF } END { print NR ? size : "-" }'; }

# has_confirmed_writes: a replica confirms writes as soon as its first sync has ended, a moment before that is recorded. Its files show
# both: the sync replaces the AOF's first part, and the writes follow.
has_confirmed_writes() {
  [ "$data_persistence" = aof ] && [ -z "$data_incomplete" ] && [ ! -e "$data_folder/$data_aof_folder/$data_aof.1.incr.aof" ] || return 1
  case $(tail_size) in - | 0) return 1 ;; esac
}

# record_position: reads any number of INFO replies, and records each in which the server is a master or replicates.
record_position() {
  local cr field value loading=0 size=0 buffered=0 rewriting=0 role='' link='' replicas=0 history='' before
  cr=$(printf '\r')
  read_position
  while IFS=: read -r field value; do
    value=${value%"$cr"}
    case $field in
      loading) loading=$value size=0 buffered=0 link='' ;;
      aof_rewrite_in_progress) rewriting=$value ;;
      aof_current_size) size=$value ;;
      aof_buffer_length) buffered=$value ;;
      role) role=$value ;;
      master_link_status) link=$value ;;
      connected_slaves) replicas=$value ;;
      master_replid) history=$value ;;
      master_repl_offset)
        case $loading/$role/$link in 0/master/* | 0/slave/up) ;; *) continue ;; esac
        before="$position_role $position_history $position_size $position_tail"
        # A master that is cut off also takes a new id, which must not outrank that of its successor.
        if [ "$history" = "$position_history" ] || [ "$role/$replicas" != master/0 ] || [ "$position_history" = - ]; then
          [ "$history" = "$position_history" ] || position_since=$(date +%s)
          position_history=$history position_offset=$value
        fi
        position_role=$role position_size=$((size + buffered)) position_tail=-
        [ "$rewriting" = 0 ] || position_tail=$(tail_size)
        write_position
        [ "$before" = "$position_role $position_history $position_size $position_tail" ] || sync "$STATE_DIR/alive" 2>/dev/null
        ;;
    esac
  done
}

# track_position: runs beside the server. One client asks for half a minute, because a process costs more than an idle server.
track_position() {
  local sections='persistence replication'
  ! is_redis_6 || sections=default
  while sleep 0.3 && kill -0 "$server_pid" 2>/dev/null; do
    reload_credentials
    # shellcheck disable=SC2086 # a list of sections
    ASK_TIMEOUT=33 ask_redis "$SELF" -r 30 -i 1 INFO $sections | record_position
  done
}

# position_of_files: prints SINCE ROLE SAVED HISTORY OFFSET. The files were current until the Unix time SAVED. The AOF grows like the
# offset, except for pub/sub messages, so its size accounts for the writes after the last record.
position_of_files() {
  local alive saved="${data_saved_until:-0}" growth=0
  read_position
  alive=$(last_alive)
  if [ "$data_persistence" != aof ]; then
    # Only the snapshot of a clean stop is as current as the record.
    [ "$position_role" = empty ] || [ "$saved" -ge "$alive" ] || position_history=-
  elif [ "$position_history" != - ] && [ -z "$data_incomplete" ]; then
    growth=$(aof_growth)
  fi
  [ "$alive" = 0 ] || [ "$saved" -le "$alive" ] || saved=$alive
  echo "$position_since $position_role $saved $position_history $((position_offset + growth))"
}

# aof_growth: prints how many bytes were appended since the record. That is unknown if a later rewrite has left a newer base file.
aof_growth() {
  { stat_files '%y %s %n' aof; TZ=UTC0 stat -c '%y record' "$STATE_DIR/alive"; } | LC_ALL=C sort |
    awk -v recorded="$position_size" -v recorded_tail="$position_tail" -v tail="$(tail_size)" '
      { size += $4 }
      $4 == "record" { is_later = 1 }
      /\.base\.[a-z]+$/ && is_later { rewritten = 1 }
      END { printf "%.0f\n", (recorded_tail != "-" ? tail - recorded_tail : rewritten || !recorded || !size ? 0 : size - recorded) }'
}

# --- Before a resync ---

# prepare_resync MASTER-ADDRESS SENTINEL-FACTS: keeps the files aside if they may have writes that this running master lacks. A node
# without data records the master's position, because it has confirmed no later write. Fails if the server must not start yet.
prepare_resync() {
  local info position
  [ "$data_persistence" != none ] && ! is_damaged || return 0
  info=$(replication_of "$1")
  [ -n "$info" ] || return 1
  position=$(printf '%s\n' "$info" | replication_position)
  # The master may refuse the scripts, and still accept the server.
  [ -n "$position" ] || return 0
  if has_data; then
    read_position
    printf '%s\n' "$2" "$info" | master_may_lack "$(position_of_files)" "$position_history" || return 0
    log_once "WARNING: the files of this node may have writes that the master $1 lacks"
    set_aside "$data_aof_folder" "$data_aof" "$data_rdb" || return 1
    rm -f "$STATE_DIR/synced"
  fi
  position_since=$(date +%s) position_role=empty position_history=${position% *} position_offset=${position#* }
  position_size=0 position_tail=0
  write_position
  sync "$STATE_DIR/alive" 2>/dev/null || :
}

# master_may_lack POSITION-OF-FILES HISTORY: reads the sentinels' facts and the master's INFO. `recover` sets the epoch to the Unix time.
# After an ordinary failover, only the old master is ahead of the new one, by writes that no replica has confirmed.
master_may_lack() {
  awk -v position="$1" -v history="$2" "$READ_INFO"'
    $1 == "sentinel" && $3 == "names" && $5 + 0 > epoch { epoch = $5 + 0 }
    END {
      split(position, word, " "); role = word[2]; saved = word[3] + 0; offset = word[5] + 0
      if (info["master_replid"] == history) exit 1
      if (epoch > 1e9 && saved < epoch) exit 0
      if (info["master_replid2"] == history) exit role == "master" || offset < info["second_repl_offset"] + 0
      exit role != "master"
    }'
}
