# shellcheck shell=sh
# Compares host names with a certificate, as a client does. redis-cli checks only the issuer, and the images have no openssl.

# names_in FILE: prints the DNS names and IPv4 addresses of the first certificate in a PEM file. Like Node.js, it takes the common name
# only if there is no DNS name among the alternative names.
names_in() {
  tr -d '\r' <"$1" | sed -n '/-BEGIN CERTIFICATE-/,/-END CERTIFICATE-/p; /-END CERTIFICATE-/q' | grep -v CERTIFICATE- | base64 -d |
    od -An -v -tu1 | awk '
    # DER: a tag, a length, and the content. Sets start and end to the bounds of the content of the element at this position.
    function element(at, digits) {
      start = at + 2
      end = byte[at + 1]
      if (end > 127) { digits = end - 128; for (end = 0; digits--; ) end = end * 256 + byte[start++] }
      end += start
    }
    function text(result, i) { for (i = start; i < end; i++) result = result sprintf("%c", byte[i]); return tolower(result) }
    # The identifiers 2.5.4.3 and 2.5.29.17 mark a common name and the alternative names.
    function is_identifier(at, a, b) { return byte[at] == 6 && byte[at + 1] == 3 && byte[at + 2] == 85 && byte[at + 3] == a && byte[at + 4] == b }
    { for (field = 1; field <= NF; field++) byte[++bytes] = $field + 0 }
    END {
      for (position = 1; position <= bytes; position++) {
        # The subject follows the issuer, so the last common name is its own.
        if (is_identifier(position, 4, 3)) { element(position + 5); common = text() }
        if (!is_identifier(position, 29, 17)) continue
        # The extension may start with the flag "critical".
        element(position + (byte[position + 5] == 1 ? 8 : 5))
        element(start)
        last = end
        for (position = start; position < last; position = end) {
          element(position)
          if (byte[position] == 130) { print text(); common = "" }
          if (byte[position] == 135 && end - start == 4) print byte[start] "." byte[start + 1] "." byte[start + 2] "." byte[start + 3]
        }
        break
      }
      if (common != "") print common
    }'
}

# uncovered FILE HOST...: prints the hosts for which a client would reject the certificate. A wildcard stands for the first label, and
# needs two more labels after it.
uncovered() {
  covered=$(names_in "$1")
  shift
  for wanted; do
    wildcard=$wanted
    case $wanted in *.*.*) wildcard="*.${wanted#*.}" ;; esac
    printf '%s\n' "$covered" | grep -qixF -e "$wanted" -e "$wildcard" || echo "$wanted"
  done | paste -s -d ' ' -
}
