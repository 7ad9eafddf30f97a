import { expect, test } from 'vitest'
import { render } from '../../src/index.js'

const rendered = (replicas: number) => {
  const objects = render({ replicas, overlays: ['haproxy'] })
  return {
    templates: objects.flatMap((object) =>
      object.kind === 'StatefulSet' || object.kind === 'Deployment' ? [object.spec?.template] : [],
    ),
    switches: objects
      .filter((object) => object.kind === 'ConfigMap')
      .find(({ metadata }) => metadata.name === 'redis-switches')?.data,
  }
}

test('scaling changes no pod template, unless the pods have to learn of new Services', () => {
  const { templates } = rendered(3)
  expect(templates).toHaveLength(3)
  for (const replicas of [1, 5])
    expect(rendered(replicas)).toEqual({
      templates,
      switches: expect.objectContaining({ 'redis-pods': `${replicas}` }),
    })
  expect(rendered(6).templates).not.toEqual(templates)
})
