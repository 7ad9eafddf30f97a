import { describe, expect, it } from 'vitest'
import { conditionalText } from '../../../src/chart/conditions.js'
import { inline, optional, spread, template } from '../../../src/chart/marks.js'
import { superpose } from '../../../src/chart/superpose.js'
import { documentPieces } from '../../../src/chart/template-text.js'
import type { Json } from '../../../src/kustomize/json.js'

/** The template for objects by the switches that are on: `''`, `'a'`, `'a b'`. */
const templateOf = (objects: Readonly<Record<string, Json | undefined>>): string => {
  const variants = Object.entries(objects).map(([on, value]) => ({ on: new Set(on.split(' ').filter(Boolean)), value }))
  const tree = superpose(variants)
  return tree === undefined
    ? ''
    : conditionalText(
        documentPieces(tree, (text) => `{{ long ${text.length} }}`),
        '',
      )
}

describe('variants of an object become one template', () => {
  it('that has once what they share, and a condition where they differ', () => {
    const [plain, other] = [
      { kind: 'A', spec: { size: 1 } },
      { kind: 'A', spec: { size: 2, more: true } },
    ]
    expect(templateOf({ '': plain, a: other })).toBe(
      '---\nkind: A\nspec:\n  {{- if a }}\n  size: 2\n  {{- else }}\n  size: 1\n  {{- end }}\n  {{- if a }}\n  more: true\n  {{- end }}\n',
    )
  })

  it('that is there under a condition where one of them is nothing', () => {
    expect(templateOf({ '': undefined, a: { kind: 'A' } })).toBe('{{- if a }}\n---\nkind: A\n{{- end }}\n')
    expect(templateOf({ '': { kind: 'A' }, 'ha-zones': undefined })).toBe(
      '{{- if not (eq .Values.podAntiAffinityPreset "hard") }}\n---\nkind: A\n{{- end }}\n',
    )
  })

  it('that tells elements of a list apart by their names, and keeps their order', () => {
    const named = (...names: string[]) => ({ list: names.map((name) => ({ name })) })
    expect(templateOf({ '': named('x', 'z'), a: named('x', 'y', 'z') })).toBe(
      '---\nlist:\n  - { name: x }\n  {{- if a }}\n  - { name: "y" }\n  {{- end }}\n  - { name: z }\n',
    )
  })

  it('that has an element at two places where a switch moves it', () => {
    expect(templateOf({ '': { list: ['x', 'y', 'z'] }, a: { list: ['z', 'x', 'y'] } })).toBe(
      '---\nlist:\n  {{- if a }}\n  - z\n  {{- end }}\n  - x\n  - "y"\n  {{- if not a }}\n  - z\n  {{- end }}\n',
    )
  })

  it('that asks for two switches where both matter', () => {
    const value = (text: string) => ({ text })
    const text = templateOf({ '': value('no'), a: value('no'), b: value('no'), 'a b': value('yes') })
    expect(text).toBe(
      '---\n{{- if a }}\n{{- if b }}\ntext: "yes"\n{{- else }}\ntext: "no"\n{{- end }}\n{{- else }}\ntext: "no"\n{{- end }}\n',
    )
  })

  it('that has one condition for neighbours, and joins nested ones', () => {
    const [off, on] = [{ kind: 'A' }, { kind: 'A', one: 1, two: 2 }]
    expect(templateOf({ '': off, a: off, b: off, 'a b': on })).toBe(
      '---\nkind: A\n{{- if and a b }}\none: 1\ntwo: 2\n{{- end }}\n',
    )
  })

  it('that has templates where the object was marked', () => {
    const marked = {
      a: template('{{ x }}'),
      b: optional('.b'),
      c: { d: 'e', [inline('more')]: spread('.c') },
      long: 'a\nb',
    }
    expect(templateOf({ '': marked })).toBe(
      '---\na: {{ x }}\n{{- with .b }}\nb: {{- toYaml . | nindent 2 }}\n{{- end }}\nc:\n  d: e\n  {{- with .c }}\n  {{- toYaml . | nindent 2 }}\n  {{- end }}\nlong: {{ long 3 }}\n',
    )
  })
})
