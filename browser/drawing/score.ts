// The figures above the picture.
import {h} from 'preact';
import type {ComponentChild} from 'preact';
import {duration, percent, withPrefix} from '../report/units.ts';
import type {Result} from '../workplace/result.ts';
import {figuresOf, limitsAsWished} from './harm.ts';

export function scoreOf(result: Result): ComponentChild {
  const {p99, isOfSuccesses, errors, outage, backlog} = figuresOf(result);
  const figure = (name: string, value: string, label = name) =>
    h('span', {'data-figure': name}, `${label} `, h('b', {}, value));
  return [p99 > 0 && figure(isOfSuccesses ? 'p99 of successes' : 'p99', duration(p99)),
    errors !== undefined && figure(limitsAsWished(result) ? 'refused' : 'errors', percent(errors)),
    // A box shows the backlog of all its servers.
    outage > 0 ? figure('outage', duration(outage))
      : backlog > 0 && figure('backlog', withPrefix(backlog), 'backlog at the bottleneck')];
}
