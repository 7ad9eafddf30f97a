import { Renderer } from 'typedoc'

/** A TypeDoc plugin that lists `Redis` before the other classes, because every reader starts there. */
export function load(app) {
  app.renderer.on(Renderer.EVENT_BEGIN, ({ project }) => {
    for (const { children } of project.groups) children.sort((a, b) => (b.name === 'Redis') - (a.name === 'Redis'))
  })
}
