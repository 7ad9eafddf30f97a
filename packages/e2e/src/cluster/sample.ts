/** A server by its name, and where clients reach it. */
export interface NamedAddress {
  readonly name: string
  /** `host:port` */
  readonly address: string
}

/** One look at a data node: INFO replication and its run id. Its state was this at some time between the two. */
export interface NodeSample {
  readonly kind: 'sample'
  readonly askedAt: number
  readonly at: number
  readonly node: string
  readonly runId: string
  readonly role: 'master' | 'slave'
  readonly replid: string
  readonly replid2: string
  /** `second_repl_offset`: up to here, exclusively, its history is that of `replid2`. -1 where there is none. */
  readonly secondOffset: number
  /** `master_repl_offset`; of a replica, how far it has got. */
  readonly offset: number
  /** Of a replica: whom it follows, and whether the link is up. */
  readonly follows?: string
  readonly linked?: boolean
}
