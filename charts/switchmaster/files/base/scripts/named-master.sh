# shellcheck shell=sh

# named_master: whom a majority of the sentinels names, or nothing.
named_master() { named_at_epoch | cut -d ' ' -f 1; }

# named_at_epoch: ADDRESS EPOCH, the lowest at which one of that majority does.
named_at_epoch() {
  {
    gather sentinels
    [ "${SELF#sentinel-}" = "$SELF" ] || sentinel_fact "$SELF"
  } | awk -v majority="$(majority)" '
    $3 == "names" {
      if (!votes[$4]++ || $5 + 0 < epoch[$4]) epoch[$4] = $5 + 0
      if (votes[$4] >= majority) named = $4
    }
    END { if (named != "") print named, epoch[named] }'
}
