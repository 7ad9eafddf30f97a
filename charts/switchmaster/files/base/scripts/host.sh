# shellcheck shell=sh
# The platform (core.sh) for any machine. It takes ports, passwords and certificates from the local server's configuration file,
# and a server's name is its address, HOST:PORT.

NEWLINE='
'
conf_lines=''

# load_conf FILE: reads a server's configuration for conf_value. Of a sentinel's masters, only MASTER_NAME is kept.
load_conf() {
  conf_lines=$NEWLINE$(CONF_FILE=$1 MASTER_NAME=${MASTER_NAME:-} LC_ALL=C awk '
    function hex(digit) { return index("0123456789abcdef", tolower(digit)) - 1 }
    function unquote(text, result, escape) {
      if (text ~ /^\047.*\047$/) { text = substr(text, 2, length(text) - 2); gsub(/\\\047/, "\047", text); return text }
      # Some versions of Sentinel save a password without quotes, whatever it contains.
      if (text !~ /^"([^"\\]|\\.)*"$/) return text
      text = substr(text, 2, length(text) - 2)
      while (match(text, /\\(x[0-9a-fA-F][0-9a-fA-F]|.)/)) {
        escape = substr(text, RSTART + 1, RLENGTH - 1)
        if (RLENGTH == 4) escape = sprintf("%c", 16 * hex(substr(escape, 2, 1)) + hex(substr(escape, 3, 1)))
        else if (index("abtr", escape)) escape = substr("\a\b\t\r", index("abtr", escape), 1)
        result = result substr(text, 1, RSTART - 1) escape
        text = substr(text, RSTART + RLENGTH)
      }
      return result text
    }
    function take_word(word) { word = unquote($1); sub(/^[ \t]*[^ \t]+[ \t]*/, ""); return word }
    function load(file, depth, name) {
      while ((getline <file) > 0) {
        sub(/[ \t\r]+$/, "")
        if (!NF || $1 ~ /^#/) continue
        name = tolower(take_word())
        if (name == "sentinel") {
          name = tolower(take_word())
          if (name !~ /^sentinel-/ && take_word() != ENVIRON["MASTER_NAME"]) continue
        }
        sub(/^slave/, "replica", name)
        sub(/^primary/, "master", name)
        if (name != "include") print name, unquote($0)
        else if (depth < 5) load(unquote($0), depth + 1)
      }
      close(file)
    }
    BEGIN { load(ENVIRON["CONF_FILE"], 0) }')
}

# conf_value NAME [DEFAULT]: sets REPLY to the last value of a directive. Fails if the result is empty.
conf_value() {
  local rest="$conf_lines"
  REPLY=''
  while case $rest in *"$NEWLINE$1 "*) ;; *) false ;; esac do
    rest=${rest#*"$NEWLINE$1 "}
    REPLY=${rest%%"$NEWLINE"*}
  done
  REPLY=${REPLY:-${2:-}}
  [ -n "$REPLY" ]
}

# The entry point sets the credentials, and use_conf sets the rest.
host_node_user='' host_node_password='' host_sentinel_user='' host_sentinel_password=''
host_address='' host_tls='' host_ca_file='' host_ca_dir='' host_cert_file='' host_key_file=''

# use_conf DEFAULT-PORT: takes the local server's address and its TLS files from the loaded configuration.
# shellcheck disable=SC2034 # the entry points use host_address
use_conf() {
  local host
  conf_value bind '*'
  host=${REPLY%% *}
  host=${host#-}
  case $host in '*' | 0.0.0.0) host=127.0.0.1 ;; '::*' | ::) host=::1 ;; esac
  conf_value port "$1"
  host_address=$host:$REPLY host_tls=''
  conf_value tls-replication && [ "$REPLY" = yes ] || return 0
  host_tls=yes
  conf_value tls-port && host_address=$host:$REPLY
  conf_value tls-ca-cert-file
  host_ca_file=$REPLY
  conf_value tls-ca-cert-dir
  host_ca_dir=$REPLY
  conf_value tls-client-cert-file || conf_value tls-cert-file
  host_cert_file=$REPLY
  conf_value tls-client-key-file || conf_value tls-key-file
  host_key_file=$REPLY
}

# ask_as USER PASSWORD ADDRESS [COMMAND...]
ask_as() {
  local user="$1" password="$2" address="$3"
  shift 3
  [ -z "$host_tls" ] || set -- --tls ${host_ca_file:+--cacert "$host_ca_file"} ${host_ca_dir:+--cacertdir "$host_ca_dir"} \
    ${host_cert_file:+--cert "$host_cert_file" --key "$host_key_file"} "$@"
  run_cli "$password" "${address%:*}" "${address##*:}" ${user:+--user "$user"} "$@"
}

ask_node() { ask_as "$host_node_user" "$host_node_password" "$@"; }
ask_sentinel() { ask_as "$host_sentinel_user" "$host_sentinel_password" "$@"; }
