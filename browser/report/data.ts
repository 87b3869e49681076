// The data of the replay, as reports/html/replay_data.cpp writes it. Times are simulated seconds.
import type {Band, Period} from './clock';

/** Values with the number of the frame from which each one holds. */
export type Changes<Value> = [frame: number, value: Value][];

/** By the numbers of Replay::Condition. */
export const CONDITIONS = ['absent', 'up', 'slow', 'cut off', 'paused', 'down'] as const;
export type Condition = typeof CONDITIONS[number];

export interface Resource {
  name: string;
  start: number;
  width: number;
  /** Percent, for each window. */
  busy: number[];
  /** Empty if no request waited. */
  waiting: number[];
}

export interface Instance {
  address: string;
  resources: Resource[];
  conditions?: Changes<number>;
  region?: string;
  zone?: number | null;
}

/** An index of `Component.names`; -1 is none. */
export type Name = number;
export const ROLES = ['follower', 'candidate', 'leader'] as const;
export type Member = [address: Name, role: number, term: number, end: number, applied: number,
  terms: [term: number, recordsBefore: number][]];
export type Shard = [number: number, votes: boolean, members: Member[]];
export type Partition = [number: number, leader: Name, backlog: number[], readers: Name[]];

export interface Move {
  stages: Name[];
  stage: number;
  text: Name;
  flows: [from: number, to: number, share: number][];
  share: number;
  rows: number;
  copied: number;
}

export const REPLIES = ['not asked', 'no answer yet', 'answered'] as const;

/** A recent request, when its coordinator replied. */
export interface Quorum {
  n: number;
  r: number;
  w: number;
  write: boolean;
  met: boolean;
  /** Of its key on the ring, from 0 to 1. */
  place: number;
  /** The owners in their order, then the stand-ins of a sloppy quorum. A state is an index of REPLIES. */
  copies: [name: Name, state: number, isOwner: boolean][];
}

export interface Inside {
  quorum?: Quorum;
  shards?: Shard[];
  shardCount?: number;
  move?: Move;
  partitions?: Partition[];
  partitionCount?: number;
  consumers?: Name[];
}

export interface Ring {
  names: string[];
  owners: number[];
  next: number[];
}

export interface Component {
  name: string;
  kind: string;
  region: string;
  tag: string;
  note: string;
  isBad: boolean;
  /** Of all instances; `instances` may have fewer. */
  count: number;
  instances: Instance[];
  series: {name: string; unit: string; times: number[]; values: number[]}[];
  insides: Changes<Inside>;
  names: string[];
  rings: Changes<Ring>;
}

export interface Call {
  from: number;
  to: number;
  /** Since the frame before; empty if there are none. */
  sent: number[];
  failed: number[];
}

/** An event of the timeline, or a decision. */
export interface Mark {
  time: number;
  /** "fault", "event", or the type of a decision. */
  type: string;
  component: string;
  text: string;
  /** The text without its reason. */
  headline: string;
  detail: string;
}

export interface ReplayData {
  duration: number;
  warmUp: number;
  /** The utilisations from which a resource is warm, and full. */
  warm: number;
  full: number;
  times: number[];
  bands: Band[];
  /** The jumps are sorted and do not overlap. A run without jumps has no list. */
  skipped?: Period[];
  marks: Mark[];
  marksLeftOut: number;
  operation: string;
  requests: [since: number, until: number, answered: number, failed: number][];
  components: Component[];
  calls: Call[];
}
