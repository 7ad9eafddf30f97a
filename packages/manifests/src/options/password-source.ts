import type { RenderOptions } from './options.js'

/** Where a cluster has its passwords from. `unsaid`: from its own Secret, which somebody else makes, and the pods wait for. */
export type PasswordSource = 'options' | 'other secret' | 'none' | 'unsaid'

/** The overlay for laptops, which asks for none by itself. */
const OPEN_OVERLAY = 'kind'

export const passwordSource = (options: RenderOptions): PasswordSource => {
  if (options.secret !== undefined) return 'other secret'
  if (options.password !== undefined) return 'options'
  const isOpen = options.noPassword || options.classic || options.overlays?.includes(OPEN_OVERLAY)
  return isOpen ? 'none' : 'unsaid'
}
