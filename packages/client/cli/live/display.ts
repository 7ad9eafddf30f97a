import { printable } from '../printable.js'
import type { Screen, Surroundings } from '../surroundings.js'
import { type LogLine, timeOfDay } from './happening.js'
import { type Line, picture, type Scene, summary } from './picture.js'

/** Where `watch` shows what it sees. */
interface Display {
  readonly show: (scene: Scene) => void
  /** Leaves everything as it was found. */
  readonly close: () => void
}

const ESC = '\x1b['

/** The alternate screen, as editors use it: what was there before comes back. */
const ENTER = `${ESC}?1049h${ESC}?25l`
const LEAVE = `${ESC}?25h${ESC}?1049l`

const COLOURS: Readonly<Record<Line['tone'], string>> = { plain: '', quiet: `${ESC}2m`, bad: `${ESC}31m` }

const painted = ({ text, tone }: Line, hasColours: boolean): string =>
  hasColours && tone !== 'plain' ? `${COLOURS[tone]}${text}${ESC}0m` : text

/** Drawn anew in one write, so that no half of it is ever seen. */
const onScreen = (screen: Screen, stdout: Surroundings['stdout']): Display => {
  let last: Scene | undefined
  const draw = (): void => {
    if (last === undefined) return
    const lines = picture(last, screen.size()).map((line) => `${painted(line, screen.hasColours)}${ESC}K`)
    stdout(`${ESC}H${lines.join('\r\n')}${ESC}J`)
  }
  stdout(ENTER)
  const stop = screen.onResize(draw)
  return {
    show: (scene) => {
      last = scene
      draw()
    },
    close: () => {
      stop()
      stdout(LEAVE)
    },
  }
}

/** A line for each change. */
const asLines = (stdout: Surroundings['stdout']): Display => {
  let said: string | undefined
  let told: LogLine | undefined
  return {
    show: ({ at, seen, happenings }) => {
      for (const happening of happenings.slice(told ? happenings.indexOf(told) + 1 : 0))
        stdout(`${timeOfDay(happening.at)}  ${printable(happening.text)}\n`)
      told = happenings.at(-1)
      const now = summary(seen)
      if (now !== said) stdout(`${timeOfDay(at)}  ${printable(now)}\n`)
      said = now
    },
    close: () => {},
  }
}

export const openDisplay = ({ screen, stdout }: Pick<Surroundings, 'screen' | 'stdout'>): Display =>
  screen ? onScreen(screen, stdout) : asLines(stdout)
