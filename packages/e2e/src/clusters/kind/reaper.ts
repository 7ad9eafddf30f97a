import { CleanupShell } from '../../processes/cleanup-shell.js'

/**
 * A line on the input means that the run has cleaned up itself. Without one, the run was interrupted, perhaps while it was
 * creating the cluster, so the script gives the nodes a second to appear.
 */
const SCRIPT = `
trap '' INT TERM HUP
read -r _ && exit 0
sleep 1
kind get clusters -q | grep -qxF -- "$1" || exit 0
if [ "$3" = ours ]; then
  echo "kind: the run was interrupted: deleting the cluster $1"
  kind delete cluster --name "$1" --kubeconfig "$2" || echo "kind: delete it manually: kind delete cluster --name $1"
else
  echo "kind: the run was interrupted: its pods remain in the cluster $1 until the next run. To delete the cluster: kind delete cluster --name $1"
fi
`

/** Deletes the kind cluster of an interrupted run, because vitest exits on Ctrl-C without any teardown. */
export class ClusterReaper {
  readonly #shell: CleanupShell

  /** A cluster that is not `ours` is only reported. */
  constructor({ name, kubeconfig }: { readonly name: string; readonly kubeconfig: string }, ours: boolean) {
    const args = ['switchmaster-kind-reaper', name, kubeconfig, ours ? 'ours' : 'theirs']
    this.#shell = new CleanupShell(SCRIPT, args, 'inherit')
  }

  /** Ends the script without touching the cluster. */
  close(): Promise<void> {
    this.#shell.writeLine('over')
    return this.#shell.close()
  }
}
