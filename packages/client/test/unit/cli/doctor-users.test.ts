import { expect, it } from 'vitest'
import type { User } from '../../../cli/cluster/observation.js'
import { lockoutOf, parseUsers } from '../../../cli/doctor/users.js'

const userWith = (rules: string): User => parseUsers([`user app on #1 ~* -@all ${rules}`])?.get('app') as User

const PATTERNS = '(&* -@all +psubscribe)'

it('a selector without keys, as the user program has, hides no lockout', () => {
  expect(lockoutOf(userWith(`+@write ${PATTERNS}`), userWith(`+@write -set ${PATTERNS}`))).toBe('may not write')
})

it('a selector with keys may allow the write', () => {
  expect(lockoutOf(userWith('+@write'), userWith(`${PATTERNS} (~* -@all +get) ${PATTERNS}`))).toBeUndefined()
})
