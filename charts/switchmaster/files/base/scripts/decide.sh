# shellcheck shell=sh
# Who is master, for a redis pod that is about to start, where sentinels remember one; the first of all masters is chosen in
# seed.sh. Facts in (see gather.sh), one verdict out, nothing else touched:
#   board REASON    no majority of sentinels: tell them what this pod has, do not listen
#   follow ADDRESS  start as a replica of it, which may be promoted once it follows
#   inherit ADDRESS the same of a master that is gone, and it may be promoted at once: nobody here has more
#   serve REASON    start as the master
#   yield REASON    named master and must not be: do not listen, ask for a failover
#   peers REASON    the other redis pods have to be asked first
#   wait REASON     do not listen, look again
# These facts come from the pod itself:
#   asked peers     once they were asked, whether they have answered or not
#   outlived ADDRESS   the master whose end this pod has seen, if any
#   self NAME ADDRESS data|damaged|blank SECONDS-SINCE-IT-WAS-LAST-ALIVE SECONDS-SINCE-IT-IS-NAMED
#   limits SENTINELS REDIS-PODS SECONDS-TO-YIELD SECONDS-TO-AWAIT-ABSENT-PODS
# The sentinels' majority decides; a pod never appoints itself, and silence is never taken for an answer. Who is refused by
# a living pod is not understood by it: what it accepted as master nobody could copy, and as a replica it could not follow.

decide() {
  awk '
    # The setting may lag behind the StatefulSet. A pod beyond it can show that there is data, and not that there is none.
    function counts(name) { sub(/.*-/, "", name); return name + 0 < pods }
    function reason() { sub(/^.* refuses /, ""); return " (" $0 ")" }
    function host(address) { sub(/:[0-9]+$/, "", address); return address }
    function heard(name) { if (counts(name) && !(name in answered)) { answered[name] = 1; seen++ } }
    { kind = $1; name = $2; state = kind == "sentinel" ? $3 : $4 }
    kind == "self" { me = name; address = $3; known[address]; hosts[host(address)]; blank = state != "data"; damaged = state == "damaged"; away = $5; waited = $6 }
    kind == "asked" { asked = 1 }
    kind == "outlived" { gone = $2 }
    kind == "limits" { sentinels = $2; pods = $3; yield_for = $4; await_for = $5 }
    kind == "sentinel" && state == "names" {
      reported = $4; epoch = $5 + 0
      answers++
      if (answers == 1 || epoch > newest) { newest = epoch; split("", votes) }
      if (epoch == newest) votes[reported]++
    }
    kind == "replica" { peer = $2; link = $3; if (link == "up") reached[peer] }
    kind == "redis" { peer = $3; known[peer]; hosts[host(peer)] }
    kind == "redis" && state == "serves" {
      role = $5; keys = $6; uptime = $7; link = $8; its_master = $9
      served[peer]
      if (link != "never") { witness = name; if (keys > 0) richer = name }
      heard(name)
      if (keys > 0) rich = rich " " name
      # The sentinels promote an empty replica like any other. A pod without data does not know how long it was away.
      if (link == "down" && (blank || uptime > away + 1)) outlived = outlived " " name
      if (role == "master") promoted = promoted " " name
      if (link == "up" && its_master == address) linked = linked " " name
    }
    # The facts of the sentinels come first, so it is known here whether one of them reaches the peer.
    kind == "redis" && state == "silent" { silent = silent " " name; if (peer in reached && $NF != "proxy") slow = 1 }
    kind == "sentinel" && state == "refuses" { closed = closed " " name; why = reason() }
    kind == "redis" && state == "refuses" { strangers = strangers " " name; why = reason() }
    # A pod that does not listen yet either says on its board what it has.
    kind == "board" && name != me && (state == "data" || state == "blank") {
      heard(name)
      if (state == "data") rich = rich " " name
    }
    END {
      if (answers < int(sentinels / 2) + 1) {
        print "board only", answers + 0, "of", sentinels, "sentinels report a master" (closed == "" ? "" : "; refused by" closed why)
        exit
      }
      for (candidate in votes) { candidates++; if (votes[candidate] > most) { most = votes[candidate]; named = candidate } }
      # At one and the same epoch the sentinels must agree. Nothing but a failover, which has a higher epoch, heals this.
      if (candidates > 1 && most < int(sentinels / 2) + 1) {
        print "wait the sentinels report different masters at epoch", newest
        exit
      }
      if (!asked) { print "peers", named, "named at epoch", newest; exit }
      # The Services have got other ports since the sentinels started. Whoever is looked for at the wrong one looks dead.
      if (!(named in known) && host(named) in hosts) {
        print "wait the sentinels report", named, "as master, but its Service now has a different port: restart the sentinels"
        exit
      }
      # Where the master is gone, one that others refuse must not be there to be promoted.
      if (named != address && strangers != "" && !(named in served)) { print "wait refused by" strangers why; exit }
      # Everybody has ended, and the master last: it knows most. Whoever listens before it is back may be promoted.
      if (named != address && !blank && !(named in served) && witness == "" && gone != named && waited < await_for) {
        print "wait the master", named, "is unreachable and may have the newest data"
        exit
      }
      # What others hold is copied. Where nobody answers, this may be all there is, and a person has to look at it.
      if (named != address && damaged && !(named in served)) {
        print "wait the data files of this pod cannot be loaded, and the master", named, "is unreachable for a full resync"
        exit
      }
      # What a pod has when it starts is as old as its end, and the sentinels cannot see that.
      if (named != address) {
        surpassed = (named in served) || (richer != "" && gone != named)
        print (blank || surpassed ? "follow" : "inherit"), named
        exit
      }
      if (strangers != "") { print "wait this pod is the elected master, but is refused by" strangers why; exit }
      # A replica is master a second before the sentinels say so.
      if (promoted != "" && waited < yield_for) { print "wait the sentinels still report this pod as master, but" promoted " has already been promoted"; exit }

      present = seen + counts(me)
      majority = int(pods / 2) + 1
      lack = damaged ? "the data files of this pod cannot be loaded" : "this pod is empty"
      if (blank && rich != "") { print "yield", lack ", and there is data in" rich; exit }
      if (damaged) { print "wait", lack ", and no reachable pod has data"; exit }
      # Somebody still talks to a process under this address: the one before this has not ended.
      if (linked != "" && waited < yield_for) { print "wait replicas are still connected to the previous process of this pod:" linked; exit }
      # They go on with a newer history than the one on this disk as soon as one of them is promoted.
      if (outlived != "" && waited < yield_for) { print "yield newer data may exist on" outlived; exit }
      if (blank) {
        if (present >= pods) print "serve elected by the sentinels, and all", pods, "pods are empty"
        else if (present >= majority && waited >= await_for) print "serve elected by the sentinels, and all", present, "reachable pods are empty"
        else print "wait this pod is empty, and only", present, "of", pods, "pods have reported their state"
        exit
      }
      # A connection that leads nowhere, or a machine that is overloaded: three looks, each over new connections. A peer that a
      # sentinel still reaches is slow and not gone, and gets as long as one that is known to have newer data.
      if (silent != "" && waited < (slow ? yield_for : 3)) { print "wait no reply yet from" silent ", which may have newer data"; exit }
      print "serve elected by the sentinels, and " (outlived == "" ? "no reachable pod has newer data" : "no replica was promoted within " waited " s")
    }'
}
