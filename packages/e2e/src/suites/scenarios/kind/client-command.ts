import { HarnessError } from '../../../base/errors.js'
import { ADAPTERS } from '../../../clients/known.js'
import type { ClientCommand } from '../../../clients/program/command.js'

/** What starts a client inside a pod, and what the pod runs; without an image, the harness' own. */
export interface CommandInPod {
  readonly image?: string
  readonly command: readonly string[]
}

/** Clients of the harness are in its own image, in the folder that commands are run in. All others need one of theirs. */
export const commandInPod = ({ name, command }: ClientCommand, image: string | undefined): CommandInPod => {
  if (ADAPTERS.some((adapter) => adapter.name === name))
    return { command: ['node', 'dist/clients/program/main.js', name] }
  if (image !== undefined && typeof command === 'string') return { image, command: ['/bin/sh', '-c', command] }
  throw new HarnessError(
    'OPTIONS_INVALID',
    `On Kubernetes, ${name} needs an image that contains it. Pass one with --client-image.`,
  )
}
