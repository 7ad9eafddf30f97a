import { expect, it } from 'vitest'
import { runDifferential } from './run.js'

// The first row has every habit that stalls, and every user. The other seeds never stall, so they test only their layout.
it.for([
  { layout: 'complete', seeds: [18, 24, 30, 36, 66, 90, 186, 222] },
  { layout: 'balanced-crash', seeds: [7] },
  { layout: 'balanced-stale', seeds: [56] },
  { layout: 'standby-stops', seeds: [21] },
  { layout: 'standby-gone', seeds: [70] },
  { layout: 'stale-sentinels', seeds: [35] },
])(
  'the default client matches ioredis and holds nothing on the layout $layout',
  async ({ layout, seeds }, { signal }) => {
    const { code, output } = await runDifferential(['--mode', 'harm', '--seeds', seeds.join(), '--no-shrink'], signal)
    expect(output).toContain(`${seeds.length} of ${seeds.length} seeds equal`)
    expect(output.match(/^layout [\w-]+/gm)).toEqual([`layout ${layout}`])
    expect(code).toBe(0)
  },
)
