// Which operations of a kind read data, and which write it.
import table from '../../models/accesses.txt';
import {rowsOf} from '../workplace/rows.ts';
import type {Link} from './design.ts';

export type Access = 'read' | 'write';

const BY_KIND = new Map(rowsOf(table).flatMap(([kinds, read, write]) => kinds.map(kind => [kind, {read, write}])));

/** The usual one comes first. */
export function operationsThat(access: Access, kind: string): string[] {
  return (BY_KIND.get(kind) ?? BY_KIND.get('*')!)[access];
}

export function accessOf({to, operation}: Link): Access | undefined {
  return (['read', 'write'] as const).find(access => operationsThat(access, to?.kind ?? '').includes(operation));
}
