import { describe, expect, test } from 'vitest'
import { SHELLS, shell } from './shells.js'

describe.each(SHELLS.map((command) => [command.join(' '), command] as const))('in %s', (_, command) => {
  const run = (script: string, input = '') => shell(command, ['core', 'core-failover'], script, { input }).trim()

  test.each([
    ['OK role:master master_replid:h master_repl_offset:99', 'paused'],
    ['OK role:master master_replid:h master_repl_offset:100', 'diverged'],
    ['NOPERM role:master master_replid:h master_repl_offset:99', 'unpaused'],
    ['OK role:master master_replid:other master_repl_offset:5', 'master'],
    ['role:slave master_link_status:up master_replid:h master_repl_offset:9', 'linked'],
    ['role:slave master_link_status:up master_replid:next master_repl_offset:1000', 'linked'],
    ['role:slave master_link_status:down master_replid:h master_repl_offset:99', 'unlinked'],
    ['role:slave master_replid:h master_repl_offset:1000', 'ahead'],
    ['role:slave master_replid:other master_repl_offset:1', 'unrelated'],
    ['role:slave master_replid:h master_repl_offset:1 master_host:fd00::1 master_port:6379', 'follows'],
    ['', 'silent'],
  ])('a node that replies "%s" is %s', (reply, state) => {
    const script = '{ describe_node a; echo chosen master next h 100; } | compare_with_promoted fd00::1:6379'
    expect(run(script, reply.replaceAll(' ', '\n'))).toBe(`a,${state}`)
  })

  test.each([
    ['old,paused b,linked', '', ''],
    ['old,silent b,unlinked', '', ''],
    ['b,linked', 'view_flags=s_down', ''],
    ['b,linked', '', 'old does not reply, but still has replicas'],
    ['old,diverged b,linked', '', 'old has writes that the promoted node lacks'],
    ['b,ahead', '', 'b has writes that the promoted node lacks'],
    ['old,paused b,master', '', 'b may be accepting writes'],
    ['old,paused b,unrelated', '', 'b needs a full resync'],
    ['old,paused b,silent', '', 'b does not reply'],
    ['old,paused', 'view_hidden=1', 'a replica is hidden'],
    ['old,paused b,linked', 'view_majority=3', 'too few other sentinels are up'],
    ['old,paused b,linked', 'view_majority=1 view_peers=', 'too few other sentinels are up'],
    ['old,paused b,linked', 'view_own_epoch=0', 'the sentinel does not lead the failover'],
    ['old,paused b,linked', 'view_script=client-reconfig-script', 'the sentinel has a client-reconfig-script'],
  ])('with %s and "%s", the obstacle to announcing is "%s"', (nodes, view, obstacle) => {
    const script = `old_master=old new_master=new view_hidden=0 view_flags=master view_script= view_peers=' s,1,id'
      view_majority=2 view_epoch=4 view_own_epoch=5 ${view}
      early_obstacle`
    expect(run(script, `${nodes} \n`)).toBe(obstacle)
  })

  test.each([
    ['h', 'pause old,paused'],
    ['promoted-again', 'old,master'],
  ])('after the announcement, an old master with the history %s gives "%s"', (history, expected) => {
    const script = `old_master=old new_master=new view_master=new view_nodes='old new'
      await_promotion() { echo chosen master next h 100; }
      ask_old_master() { case $1 in CLIENT) printf 'pause ' >&3; echo OK ;; *) printf 'role:master\\nmaster_replid:${history}\\nmaster_repl_offset:9\\n' ;; esac; }
      verify_promotion 3>&1 && echo $move_nodes`
    expect(run(script)).toBe(expected)
  })

  const SETTLED = 'ip new port 1 flags master new 1'
  test.each([
    [`0 * 0 1 ${SETTLED}`, 'agrees'],
    [`0 leader 5 1 ${SETTLED}`, 'agrees'],
    [`0 rival 4 1 ${SETTLED}`, 'agrees'],
    [`0 rival 5 1 ${SETTLED}`, 'differs'],
    [`0 leader 6 1 ${SETTLED}`, 'differs'],
    ['0 * 0 1 ip old port 1 flags master old 1', 'differs'],
    ['0 leader 5 1 ip old port 1 flags master,failover_in_progress new 1', 'leads'],
    ['0 * 0 1 ip new port 1 flags master,failover_in_progress new 1', 'replaces'],
    ['0 * 0 timeout', ''],
  ])('a sentinel that replies "%s" to the hello of epoch 5: "%s"', (replies, standing) => {
    const script = `MASTER_NAME=m old_master=old:1 new_master=new:1 view_id=leader view_peers='a,1,x b,1,y' text=$(cat)
      ask_sentinel() { grep -x 'PUBLISH __sentinel__:hello b,1,y,5,m,new,1,5' >/dev/null && echo "$text"; }
      view_master=old:1; permit one | send_hello a:1 5 3<&0`
    expect(run(script, replies.replaceAll(' ', '\n'))).toBe(standing)
  })

  test.each([
    ['an earlier failover', '', true],
    ['the latest failover', 'voted=5', false],
    ['a failover after the hello', 'config=6 voted=6', false],
    ['a failover that a third one has overtaken', 'config=6 voted=5', false],
    ['a failover without a vote of its own', 'leader=rival', false],
    ['a failover that has promoted no replica', 'state=wait_promotion', false],
    ['a failover away from another master', 'ip=old', false],
    ['an earlier failover, while the new master is down', 'role=', false],
  ])('after the hello of epoch 5, a sentinel that leads %s (%s) is reset: %s', (_, change, isReset) => {
    const script = `MASTER_NAME=m old_master=old:1 new_master=new:1 view_master=new:1 view_id=other view_peers=b,1,y
      ip=new state=reconf_slaves config=5 leader=id voted=4 role=master ${change}
      ask_node() { echo "role:$role"; }
      ask_sentinel() {
        [ $# = 1 ] || { echo "$3" >&4; echo 1; return; }
        grep "DOWN-BY-ADDR $ip 1" >/dev/null || leader=none
        printf '%s\\n' ip $ip port 1 flags failover_in_progress failover-state $state config-epoch $config id 0 $leader $voted other 1
      }
      send_hello a:1 5 4>&1 2>/dev/null; wait`
    expect(run(script).split('\n').sort()).toEqual(isReset ? ['RESET', 'differs'] : ['differs'])
  })

  test.each([
    ['agrees differs agrees', '2', 'agreed'],
    ['agrees differs', '2', 'no'],
    ['agrees', '2', 'no'],
    ['agrees', '', 'agreed'],
    ['agrees leads differs', '', 'agreed,leads'],
    ['agrees differs', '', 'no'],
    ['agrees agrees replaces', '', 'no'],
  ])('"%s", of which "%s" are needed, gives %s', (standings, needed, result) => {
    const script = `read_clock; count_agreement $((REPLY + 60000)) '${needed}' || echo no`
    expect(run(script, `${standings.replaceAll(' ', '\n')}\n`)).toBe(result)
  })

  test('a late agreement does not count', () => {
    expect(run('count_agreement 0 1 || echo no', 'agrees\n')).toBe('no')
  })
})
