import { expect, it } from 'vitest'
import { runDifferential } from './run.js'

// The first row has every habit that stalls, and every user, and the second those with overdue replies. The other seeds never stall.
it.for([
  { layout: 'complete', seeds: [14, 35, 56, 91, 105, 301, 357, 378] },
  { layout: 'complete', seeds: [42, 63, 175, 238] },
  { layout: 'balanced-crash', seeds: [22] },
  { layout: 'balanced-stale', seeds: [121] },
  { layout: 'standby-stops', seeds: [66] },
  { layout: 'standby-gone', seeds: [165] },
  { layout: 'stale-sentinels', seeds: [110] },
])(
  'the default client matches ioredis and holds nothing on the layout $layout, seeds $seeds',
  async ({ layout, seeds }, { signal }) => {
    const { code, output } = await runDifferential(['--mode', 'harm', '--seeds', seeds.join(), '--no-shrink'], signal)
    expect(output).toContain(`${seeds.length} of ${seeds.length} seeds equal`)
    expect(output.match(/^layout [\w-]+/gm)).toEqual([`layout ${layout}`])
    expect(code).toBe(0)
  },
)
