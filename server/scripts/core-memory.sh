# shellcheck shell=sh
# Divides a server's memory between its data and its buffers.

# memory_settings: reads the other settings, and prints those that follow from MEMORY_LIMIT_BYTES and are not among them.
# If MEMORY_IS_SHARED is set, other programs may use that memory too, so a given maxmemory decides the server's share.
# - maxmemory leaves a third for what a save copies and for the replicas' buffers, and at least 32 MiB for the processes themselves.
# - The backlog counts towards maxmemory.
# - A replica's buffer includes the backlog, and may take a quarter of what maxmemory leaves. Redis 6.2 has one for each replica.
#   It copies the backlog there in a partial resync, and would retry that for ever if the copy did not fit.
memory_settings() {
  local copies=1
  ! is_redis_6 || [ "$REPLICAS" -le 2 ] || copies=$((REPLICAS - 1))
  awk -v limit="${MEMORY_LIMIT_BYTES:-0}" -v is_shared="${MEMORY_IS_SHARED:-}" -v copies="$copies" "$PARSE_SETTING"'
    function min(a, b) { return a < b ? a : b }
    function max(a, b) { return a > b ? a : b }
    function bytes(text, base) {
      base = text ~ /[kmg]b$/ ? 1024 : 1000
      return text * (text ~ /k/ ? base : text ~ /m/ ? base * base : text ~ /g/ ? base * base * base : 1)
    }
    function derive(name, value) {
      if (name in own) return bytes(own[name])
      printf "%s %.0f\n", name, value
      return value
    }
    function limit_buffer(class, value) { if (!(class in limited)) printf "client-output-buffer-limit %s %.0f 0 0\n", class, value }
    { parse($0); own[setting] = first }
    setting == "client-output-buffer-limit" && tolower($0) ~ /replica|slave/ { limited["replica"] }
    setting == "client-output-buffer-limit" && tolower($0) ~ /pubsub/ { limited["pubsub"] }
    END {
      MIB = 1024 * 1024
      if (is_shared && "maxmemory" in own && bytes(own["maxmemory"])) limit = bytes(own["maxmemory"]) / 0.65
      if (!limit) { derive("repl-backlog-size", 64 * MIB); exit }
      memory = derive("maxmemory", max(min(limit * 0.65, (limit - 32 * MIB) * 0.8), limit / 4))
      if (!memory || memory > limit) memory = limit * 0.65
      backlog = derive("repl-backlog-size", min(64 * MIB, memory / 5) / copies)
      limit_buffer("replica", backlog + (limit - memory) / 4 / copies)
      if (memory / 10 < 32 * MIB) limit_buffer("pubsub", memory / 10)
    }'
}
