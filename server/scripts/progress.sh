# shellcheck shell=sh disable=SC2034 # for redis-state.sh and status.sh
# Describes the work on a server's data that takes longer the more data there is.

# This awk function reads the array `info`, and returns "ACTIVITY (AMOUNT ...)" or nothing. The installer and the kubectl plugin find
# that form in the readiness text, and wait while the amount grows.
PROGRESS='
  function amount(done, total, unit) { return " (" done (total + 0 > 0 ? " of " total : "") " " unit ")" }
  function progress(keys) {
    keys = amount(info["current_save_keys_processed"], info["current_save_keys_total"], "keys")
    if (info["loading"] == 1 || info["async_loading"] == 1)
      return "loading its data" amount(info["loading_loaded_bytes"], info["loading_total_bytes"], "bytes")
    if (info["master_sync_in_progress"] == 1)
      return "receiving a snapshot" amount(info["master_sync_read_bytes"], info["master_sync_total_bytes"], "bytes")
    if (info["aof_rewrite_in_progress"] == 1) return "rewriting its AOF" keys
    if (info["rdb_bgsave_in_progress"] == 1) return "writing a snapshot" keys
    return ""
  }'

# The readiness text begins like this from the end of a full resync until its AOF is written.
INCOMPLETE_FILES='not ready: incomplete files'
