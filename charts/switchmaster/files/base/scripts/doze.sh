# shellcheck shell=sh disable=SC2154
# The time between two looks of tend-redis.sh. A look takes a dozen processes, which cost more than an idle server does. Here one
# command line asks once a second, and the shell itself reads whether there is a reason to look.

CR=$(printf '\r')

# doze SECONDS: or until something is not as it was at the last look.
doze() {
  # Nobody waits for the command line: it ends with its next answer.
  steady_at=$({ ASK_TIMEOUT=$(($1 + 2)) near -r $(($1 + 1)) -i 1 INFO replication & } | while_unchanged "$1")
  [ -n "$steady_at" ] || return 0
  # Who was there at the last look has followed up to there (step-down.sh).
  followers=$followed followed=''
  for follower in $followers; do
    case $present in *" ${follower%=*} "*) follower=${follower%=*}=$steady_at ;; esac
    followed="$followed$follower "
  done
}

# while_unchanged SECONDS: reads one INFO replication after the other, prints the offset of the last one that told nothing new.
while_unchanged() {
  seconds=0 steady_at=''
  while read_replication && [ "$seen" = "$role $link $online $replid" ]; do
    steady_at=$seen_at
    ! abreast || : >"$STATE_DIR/alive"
    # In place, so that the probe never finds it empty.
    echo "$state" 1<>"$RUN_DIR/state"
    seconds=$((seconds + 1))
    if [ "$seconds" -gt "$1" ] || { [ $((seconds % 3)) -eq 0 ] && is_called_for; }; then break; fi
  done
  echo "$steady_at"
}

# read_replication: one answer; sets seen to ROLE LINK REPLICAS-ONLINE HISTORY, and seen_at to its offset.
read_replication() {
  seen_role='' seen_link='' seen_online=0 seen_replid=''
  while IFS=: read -r field value; do
    value=${value%"$CR"}
    case $field:$value in
      role:*) seen_role=$value ;;
      master_link_status:*) seen_link=$value ;;
      slave*,state=online,*) seen_online=$((seen_online + 1)) ;;
      master_replid:*) seen_replid=$value ;;
      master_repl_offset:*)
        seen="$seen_role $seen_link $seen_online $seen_replid" seen_at=$value
        return 0
        ;;
    esac
  done
  return 1
}

# is_called_for: by something that a person has changed.
is_called_for() { fenced || ! passwords_taken_in || certificate_changed || is_rescaled; }
