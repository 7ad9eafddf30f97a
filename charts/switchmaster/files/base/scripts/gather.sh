# shellcheck shell=sh
# Asks every sentinel and every redis pod at once what it knows, and prints the answers as lines of text, the facts that
# the decisions are made from:
#   sentinel NAME silent | absent | unknowing | refuses TEXT | names ADDRESS CONFIG-EPOCH
#   replica ADDRESS up|down, for each that such a sentinel knows, and whether that sentinel reaches it
#   redis NAME ADDRESS silent [proxy] | absent | refuses TEXT | serves master|slave KEYS UPTIME up|down|never|- MASTER-ADDRESS|- [fallback]
#   board NAME ADDRESS silent | data|blank EPOCH ROLE TIME MASTER-ADDRESS
# Absent is who certainly does not listen; who is silent may be alive; who refuses is alive, and the two do not understand
# each other. At once, because a pod that is being replaced may be silent for the whole time limit, and three of them would
# take three times as long one after the other.

# Of awk, refusal: what the command line says of a server that lives and does not understand this pod (another password, another
# authority of the certificates, one of the two without TLS). "AUTH failed" comes before an answer, too, where only the server
# has no password: it would not let a replica in that shows one. A server that has no room for one more client hangs up as well.
# shellcheck disable=SC2016 # awk's
REFUSAL='
  /max number of clients/ { full = 1 }
  /^AUTH failed|^(NOAUTH|NOPERM|WRONGPASS|DENIED) |SSL_connect failed|^Error: / { if (refusal == "") refusal = $0; next }
  END { if (full) refusal = "" }'

# gather "KIND...": of sentinels, peers (the other redis pods) and boards. With WITHOUT_SPARES=yes only pods that are configured.
gather() {
  gather_kinds=$1
  facts=$(mktemp -d "$RUN_DIR/facts.XXXXXX")
  pids=''
  for kind in $gather_kinds; do
    case $kind in
      sentinels) for name in $(sentinel_names); do
        [ "$name" = "$SELF" ] || start_asking sentinel_fact "$name"
      done ;;
      peers) for name in $(redis_names); do
        if [ -n "${WITHOUT_SPARES:-}" ] && is_spare "$name"; then continue; fi
        [ "$name" = "$SELF" ] || start_asking redis_fact "$name"
      done ;;
      boards) for name in $(redis_names); do
        is_spare "$name" || start_asking board_fact "$name"
      done ;;
    esac
  done
  # shellcheck disable=SC2086 # a list of process ids
  [ -z "$pids" ] || wait $pids
  cat "$facts"/* 2>/dev/null
  rm -rf "$facts"
}

start_asking() {
  "$1" "$2" >"$facts/$1-$2" &
  pids="$pids $!"
}

# Two questions for the master: while it leads a failover a sentinel tells the new epoch together with the old address when it
# is asked for the master, and the new address only when it is asked for that. Both wrong ones together never heal.
sentinel_fact() { whom_it_names "$1" ask_sentinel "$1"; }

# whom_it_names NAME ASK...: the fact of that name, from the sentinel that answers to the command.
whom_it_names() {
  name=$1
  shift
  printf 'SENTINEL %s %s\n' GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" MASTER "$MASTER_NAME" REPLICAS "$MASTER_NAME" |
    ASK_ERRORS=checked "$@" | awk -v name="$name" "$REFUSAL"'
    /No such master/ { unknowing = 1 }
    /Connection refused|^Closed by a proxy/ { nobody = 1 }
    { line++ }
    line == 1 { ip = $0 }
    line == 2 { port = $0 }
    # The answer to the second question begins here, unless the first one was lost while the server started.
    line == 3 { whole = port ~ /^[0-9]+$/ && $0 == "name" }
    line > 2 && line % 2 { key = $0 }
    line > 2 && !(line % 2) {
      value[key] = $0
      if (key == "port") address[++servers] = value["ip"] ":" $0
      if (key == "flags") flags[servers] = $0
    }
    END {
      if (unknowing) fact = "unknowing"
      else if (whole) fact = "names " ip ":" port " " (value["config-epoch"] + 0)
      else fact = refusal != "" ? "refuses " refusal : nobody ? "absent" : "silent"
      print "sentinel", name, fact
      # The first server is the master.
      if (whole) for (n = 2; n <= servers; n++) print "replica", address[n], (flags[n] == "slave" ? "up" : "down")
    }'
}

# redis_fact redis-0: prints the fact about that pod, from its INFO.
redis_fact() {
  ASK_ERRORS=checked ask_redis "$1" INFO | awk -v name="$1" -v address="$(address_of "$1")" "$REFUSAL"'
    { sub(/\r$/, "") }
    /Connection refused/ { nobody = 1 }
    /^Closed by a proxy/ { proxy = " proxy" }
    { colon = index($0, ":"); value[substr($0, 1, colon - 1)] = substr($0, colon + 1) }
    /^db[0-9]+:keys=/ { split($0, part, /[=,]/); keys += part[2] }
    END {
      if (refusal != "") { print "redis", name, address, "refuses", refusal; exit }
      if (value["role"] == "") { print "redis", name, address, nobody ? "absent" : "silent" proxy; exit }
      # Whoever is loading has something to load.
      if (value["loading"] == 1 && !keys) keys = 1
      master = value["role"] == "slave" ? value["master_host"] ":" value["master_port"] : "-"
      link = value["role"] == "slave" ? value["master_link_status"] : "-"
      if (link == "down" && value["master_link_down_since_seconds"] == -1) link = "never"
      fallback = value["config_file"] ~ /redis-fallback\.conf$/ ? " fallback" : ""
      print "redis", name, address, "serves", value["role"], keys + 0, value["uptime_in_seconds"] + 0, link, master fallback
    }'
}

# board_fact redis-0: prints what that pod has written on its board (board.sh).
board_fact() {
  seen=$(with_password password "$(host_of "$1")" "$(board_port_of "$1")" GET board)
  case $seen in
    data\ * | blank\ *) echo "board $1 $(address_of "$1") $seen" ;;
    *) echo "board $1 $(address_of "$1") silent" ;;
  esac
}

board_port_of() {
  service_variable "$1" PORT_BOARD
  echo "${value:-6380}"
}
