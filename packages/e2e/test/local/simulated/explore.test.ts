import { execSync, spawnSync } from 'node:child_process'
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { drawPlanWithHooks } from '../../../src/suites/explore/plan/draw.js'
import { drawSimulatedPlan } from '../../../src/suites/explore/plan/draw-simulated.js'
import { withDurability } from '../../../src/suites/explore/plan/durable.js'
import { explore, report } from '../explore/explore.js'
import { copyWith } from '../explore/planted/copy.js'
import { UNBOUNDED_DOUBT } from './night/defects.js'

const savePlan = (plan: object) => {
  writeFileSync(join(report, 'plan.json'), JSON.stringify(plan))
  return join(report, 'plan.json')
}

describe('explore --simulate', { timeout: 900_000 }, () => {
  // Thirteen consecutive seeds have every class.
  it.for([
    '--seeds 1-13',
    '--seeds 14-26 --default-options --hooks',
    '--seeds 27-39 --durable true',
    '--seeds 40-52 --durable true --hooks',
    '--seeds 53-65 --durable preferred',
  ])('passes %s', async (args) => {
    expect(await explore('--simulate', ...args.split(' '))).toContain('13 of 13 schedules passed')
  })

  // These seeds meet their faults on Redis 7.0. Another server gives them another timing.
  it.for([
    ['a rival failover brings back the writes of a rollback', '5125 --default-options --hooks'],
    ['a frozen leader returns after a rollback', '9035'],
    ["a WAIT of the lease's question is delayed on its way", '9071'],
    ["the old master is promoted again during a subscriber's handover", '20073 --hooks'],
    ['the leader forgets a promotion that it has announced to a frozen client', '83273853'],
    ['a partition ends while the client backs off from every sentinel', '83273678'],
    ['a slow script could stall the new master before its last replica follows', '1064 --durable true --hooks'],
    ['a slow script replies just too late to prevent a failover', '104000138 --durable true'],
    ['a process reaches a second sentinel as a partition ends', '104000074 --durable true'],
    ['a load balancer leads to a sentinel that has already been heard', '104000176 --durable true'],
    ['a worker disconnects as its job arrives', '104000084 --durable true'],
    ['a process disconnects while its read of a replaced master is held', '3088 --durable true'],
    ['a worker disconnects while a pause holds its job in the holding list', '1081002612 --durable true --hooks'],
    ['a worker closes while its pop is held for the replicas', '1081006348 --durable true'],
    ['a process reads after it has stalled through a failover', '1081000856 --durable true --hooks'],
    ['a write without a marker waits for a replica as its master is left', '1090001446 --durable preferred --hooks'],
    ['a pop without a marker is unconfirmed as its master is left', '1090001688 --durable preferred'],
    ['a pop without a marker is served in a partition', '1090001885 --durable preferred --hooks'],
    ['a worker without a marker disconnects as its job arrives', '1090001001 --durable preferred'],
    ['the master of a user without INFO restarts at once', '1090001371 --durable preferred --hooks'],
    ['a user without WAIT starts in a partition', '1090002388 --durable preferred --hooks'],
    ['a worker disconnects while a WAIT is ahead of its pop', '1090030717 --durable preferred'],
    ['writes without a marker wait in a partition that ends at the election', '1090034838 --durable preferred --hooks'],
    ['a password changes during the handshake', '627470532 --durable true --hooks --down-after 2500'],
    ['a process that is closing loses its master', '1090002090 --durable preferred'],
  ])('passes when %s', async ([, args]) => {
    expect(await explore('--simulate', '--seeds', ...args.split(' '))).toContain('1 of 1 schedules passed')
  })

  it('passes when a durable script is paused on a master that refuses writes', async () => {
    const plan = withDurability(drawSimulatedPlan(109_289, true), true)
    // The partition ends just before the hooks run again.
    const steps = plan.steps.map((step) => ({ ...step, endsAt: { event: '+failover-end', afterMs: 650 } }))
    expect(await explore('--simulate', '--plan', savePlan({ ...plan, steps }))).toContain('1 of 1 schedules passed')
  })

  it("passes when a durable client loses the master's machine, which then returns", async () => {
    const file = savePlan({
      ...withDurability(drawSimulatedPlan(7115, true), true),
      class: 'crash',
      steps: [{ atMs: 200, fault: { kind: 'lose-machine', target: 'master', forMs: 6000 } }],
      lastsMs: 8000,
    })
    expect(await explore('--simulate', '--plan', file)).toContain('1 of 1 schedules passed')
  })

  it('gives a sentinel its master back if it was stopped between REMOVE and MONITOR', async () => {
    const file = savePlan({
      ...drawSimulatedPlan(7115, false),
      steps: [
        { atMs: 200, fault: { kind: 'forget-master', sentinel: 'sentinel-2', forMs: 500 } },
        { atMs: 400, fault: { kind: 'kill', target: 'sentinel-2', signal: 'SIGKILL', backAfterMs: 1500 } },
      ],
      lastsMs: 3000,
    })
    expect(await explore('--simulate', '--plan', file)).toContain('1 of 1 schedules passed')
  })

  it('passes when only a faulty sentinel names the new master', async () => {
    const file = savePlan({
      ...drawSimulatedPlan(7115, false),
      traffic: { workers: ['set'], calmRestMs: 100 },
      steps: [
        { atMs: 200, fault: { kind: 'raise', target: 'replica-0' } },
        { atMs: 1000, fault: { kind: 'lie', what: 'high-epoch', forMs: 3000 } },
        { atMs: 1500, fault: { kind: 'kill', target: 'master', signal: 'SIGKILL', backAfterMs: 300 } },
      ],
      lastsMs: 4000,
    })
    expect(await explore('--simulate', '--plan', file)).toMatch(
      /loss window: promotion interrupted.*1 of 1 schedules passed/s,
    )
  })

  // A client's state that outlasts a run would show here.
  it.for(['--hooks', '--durable=true'])(
    'gives a seed the same files with %s, whatever has run before',
    async (flag) => {
      const filesAfter = async (seeds: string) => {
        await explore('--simulate', '--trace', '--jobs', '1', flag, '--seeds', seeds)
        const names = globSync('seed-*/*', { cwd: report })
        const files = names.map((name) => [name, readFileSync(join(report, name), 'utf8')])
        for (const name of names) rmSync(join(report, name))
        return Object.fromEntries(files)
      }
      const [forward, backward] = [await filesAfter('6,8,18'), await filesAfter('18,8,6')]
      expect(Object.values(forward).some((text) => /sentinel-\d > redis-\d .*SLAVEOF NO ONE/i.test(text))).toBe(true)
      expect(Object.keys(forward).filter((name) => forward[name] !== backward[name])).toEqual([])
    },
  )

  it('shrinks a failure, and prints a command that replays it with a trace', async ({ onTestFinished }) => {
    const copy = await copyWith(UNBOUNDED_DOUBT)
    onTestFinished(() => rmSync(copy, { recursive: true }))
    const file = savePlan({
      ...drawSimulatedPlan(8, false),
      traffic: { workers: ['arrivals', 'set'], calmRestMs: 100 },
      steps: [
        { atMs: 0, fault: { kind: 'rotate-password' } },
        { atMs: 200, fault: { kind: 'freeze', target: 'master', forMs: 6000 } },
      ],
      lastsMs: 6200,
    })
    const args = [join(copy, 'e2e/dist/cli/main.js'), 'explore', '--simulate', '--plan', file, '--report', "it's here"]
    const options = { cwd: report, encoding: 'utf8' } as const
    const { stdout, status } = spawnSync(process.execPath, args, options)
    expect([status, stdout]).toEqual([1, expect.stringContaining('reproduces with 1 of 2 faults')])
    const replayed = execSync(`${/replay it with a trace:\n(.*)/.exec(stdout)[1]} || true`, options)
    expect(replayed).toMatch(/traffic: arrivals\n.*have an unknown outcome/s)
    expect(readFileSync(join(report, /trace: (.*)/.exec(replayed)[1]), 'utf8')).toContain('rejected, UNCERTAIN_WRITE')
  })

  it('refuses a plan that needs the real scripts or a disk', async () => {
    expect(await explore('--simulate', '--plan', savePlan(drawPlanWithHooks(30_000_000)))).toContain(
      'cluster.slowDisk cannot be simulated',
    )
  })
})
