import { OPERATIONS, type Takes } from '../operate/operations.js'
import { TIMEOUTS } from '../options/timeouts.js'

const SHOWN: Readonly<Record<Takes, string>> = {
  nothing: '',
  'one pod or none': ' [POD]',
  pods: ' POD...',
  'a number': ' N',
  'a number or none': ' [N]',
  'a backup': ' FILE',
  'a backup or none': ' [FILE]',
  'a program or none': ' [-- CMD]',
}

const operations = (): string =>
  Object.entries(OPERATIONS)
    .map(([name, { takes, says }]) => `  ${`${name}${SHOWN[takes]}`.padEnd(19)} ${says}`)
    .join('\n')

const seconds = (ms: number): number => ms / 1_000

/** What `--help` prints. `calledAs` is what the user types. */
export const help = (calledAs: string): string => `${calledAs}: a Redis Sentinel cluster on Kubernetes

Usage: ${calledAs} COMMAND [options]

To have one, or none:
  render              print the objects as YAML, for kubectl apply -f -
  apply               apply them, and wait until every sentinel agrees on the master
  delete              delete them; volumes stay

With one that runs, whoever has applied it:
${operations()}

The cluster:
  -n, --namespace NAME         default: that of the kubeconfig's context (apply, delete), none (render)
      --name NAME              a name for this cluster, so that several fit into one namespace
  -o, --overlay NAME[,NAME]    tls, metrics, ...; may be given several times
      --classic                the original walkthrough instead
      --replicas N             redis pods, the master among them (3)
      --sentinels N            an odd number, 3 or more (3)
      --image IMAGE            with a tag or a digest
      --master-name NAME       (mymaster)
      --down-after-ms N        how long a master may be silent (2500)
      --failover-timeout-ms N  (10000)
      --redis-conf FILE        lines for redis.conf, beside the manifests' own
      --secret NAME            a Secret with the keys password and sentinel-password that is there already
      --storage-size SIZE      of each redis volume: 10Gi
      --storage-class NAME
      --label KEY=VALUE        for every object; may be given several times
      --no-password            whoever reaches the pods gets in (render and apply)
  A password is taken from REDIS_PASSWORD and REDIS_SENTINEL_PASSWORD, never from the command line. Where there is none,
  apply makes one for a new cluster, and the pods of what is rendered wait for the Secret redis-auth.

render:
      --kustomization FOLDER   write a kustomization for kubectl apply -k there instead of printing objects
      --chart FOLDER           write the Helm chart there, whose values say all of the above
apply:
      --create-namespace       make the namespace where it is not there
      --no-wait                do not wait until Redis is ready
delete:
      --volumes                delete the volumes too, and with them the data
With one that runs:
      --name NAME              which cluster, where there are several in the namespace
      --dry-run                say what would be done, and do nothing
All but render:
      --kubeconfig FILE        default: KUBECONFIG, then ~/.kube/config, then the pod's own account
      --context NAME
      --timeout TIME           how long to wait (${seconds(TIMEOUTS.apply)}; delete ${seconds(TIMEOUTS.remove)}; with one that runs ${seconds(TIMEOUTS.operate)})

A time may have a unit: 500ms, 90s, 5m. Without one, --timeout is in seconds and the others in milliseconds.

  -h, --help
  -v, --version

Exit code: 0 done, 1 it could not be done (one sentence says why), 2 wrong usage.
`
