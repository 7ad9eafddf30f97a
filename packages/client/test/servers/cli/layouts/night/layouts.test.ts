import { testLayouts } from '../trial.js'

/** `LAYOUTS` takes seeds and ranges, as in `7,101-200`. */
const seeds = (process.env.LAYOUTS ?? '1-100').split(',').flatMap((range) => {
  const [first, last = first] = range.split('-').map(Number) as [number, number?]
  return Array.from({ length: last - first + 1 }, (_, index) => first + index)
})

testLayouts({ loss: seeds, restart: seeds })
