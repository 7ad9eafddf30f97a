import { testAdvice } from '../advice.js'
import { testLayouts } from '../trial.js'

/** `LAYOUTS` takes seeds and ranges, as in `7,101-200`. */
const seeds = (process.env.LAYOUTS ?? '1-100').split(',').flatMap((range) => {
  const [first, last = first] = range.split('-').map(Number) as [number, number?]
  return Array.from({ length: last - first + 1 }, (_, index) => first + index)
})

testLayouts({ loss: seeds, restart: seeds })
// A third of the layouts is enough, because the outage matters more than the layout.
testAdvice(seeds.filter((_, index) => index % 3 === 0))
