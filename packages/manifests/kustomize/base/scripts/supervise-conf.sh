# shellcheck shell=sh
# What the supervisor does with the operator's configuration file, CONF: it saves the node's role there, and keeps the rest as it is.

# The text of the file before a stop.
conf_before_stop=''

# replace_conf TEXT: is atomic, and keeps the file's mode and a link to it.
replace_conf() {
  local file
  file=$(readlink -f "$CONF")
  if ! { cp -p "$file" "$file.new" && printf '%s\n' "$1" >"$file.new" && sync "$file.new" && mv "$file.new" "$file"; } 2>/dev/null; then
    rm -f "$file.new"
    log "WARNING: cannot replace $file. It and its folder must be writable, and the disk must have room"
    return 1
  fi
  load_conf "$CONF"
}

# with_directive NAME [VALUE]: reads a configuration, and prints it with the lines of that directive replaced or removed. Appending
# would not do: after "replicaof HOST PORT", the line "replicaof no one" makes a server replicate from itself.
with_directive() {
  awk -v name="$1" -v value="${2:-}" '
    { directive = tolower($1); sub(/slave/, "replica", directive) }
    directive != name
    END { if (value != "") print name, value }'
}

# set_directive NAME [VALUE]
set_directive() {
  local text
  text=$(with_directive "$@" <"$CONF") && replace_conf "$text"
}

# configured_master: sets REPLY to the address in replicaof, or to nothing.
configured_master() {
  conf_value replicaof 'no one'
  case $REPLY in [Nn][Oo]\ [Oo][Nn][Ee]) REPLY='' ;; *) REPLY=$(printf '%s\n' "$REPLY" | awk '{ gsub(/["\047]/, ""); print $1 ":" $2 }') ;; esac
}

# includes_role: succeeds if an included file has a replicaof line, which neither Sentinel nor the supervisor can remove.
includes_role() { with_directive replicaof <"$CONF" | (load_conf - && configured_master && [ -n "$REPLY" ]); }

# --- Around a stop ---
# A stopping node withdraws from promotion and may refuse writes. A failover then rewrites the file with the running values, which saves
# those settings and undoes the edits for which the operator is restarting the node.

# remember_conf: also records "NAME VALUE-WHILE-STOPPING VALUE-BEFORE" for each temporary setting, in case the supervisor is killed.
remember_conf() {
  local priority lag
  conf_before_stop=$(cat "$CONF")
  conf_value replica-priority 100
  priority=$REPLY
  conf_value min-replicas-max-lag || conf_value min-slaves-max-lag 10
  lag=$REPLY
  conf_value min-replicas-to-write || conf_value min-slaves-to-write 0
  write_state stopping "replica-priority 0 $priority${NEWLINE}min-replicas-max-lag 3 $lag${NEWLINE}min-replicas-to-write 1000 $REPLY" 2>/dev/null ||
    log "WARNING: cannot write to $STATE_DIR. If this stop is interrupted, check replica-priority in $CONF"
}

# restore_conf: puts the file back with the new role, if the server has rewritten it. The priority tells that from an operator's edit.
restore_conf() {
  local text
  [ -n "$conf_before_stop" ] && [ "$(cat "$CONF")" != "$conf_before_stop" ] || return 0
  load_conf "$CONF"
  conf_value replica-priority && [ "$REPLY" = 0 ] || return 0
  conf_value replicaof
  text=$(printf '%s\n' "$conf_before_stop" | with_directive replicaof "$REPLY") && replace_conf "$text" || return 1
  conf_before_stop=$text
  log "restored the settings in $CONF, which the failover had rewritten"
}

# undo_temporary_settings: repairs the file after an interrupted stop. It changes single lines, because the operator may have edited others.
undo_temporary_settings() {
  local name temporary original
  [ -f "$STATE_DIR/stopping" ] || return 0
  while read -r name temporary original; do
    conf_value "$name"
    if [ "$REPLY" != "$temporary" ] || [ "$original" = "$temporary" ]; then continue; fi
    set_directive "$name" "$original" || return 1
    log "WARNING: an interrupted stop left $name $temporary in $CONF. It is $original again. Check your latest edits of that file"
  done <"$STATE_DIR/stopping"
  rm -f "$STATE_DIR/stopping"
}
