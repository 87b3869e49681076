// The diagram of a page without a replay, such as a capacity plan. It shows the means of one run.
import type {Component, ReplayData} from './data';
import {Moment} from './moment';
import {Overview} from './overview';

/** As reports/planning/findings.cpp writes it. */
export interface StillData extends Pick<ReplayData, 'warm' | 'full'> {
  components: (Pick<Component, 'name' | 'kind' | 'count' | 'tag' | 'note' | 'isBad'>
    & {perSecond: number, loads: number[]})[];
  calls: {from: string, to: string}[];
}

const BARS_MAX = 256;

/** A run of one window, without frames. */
function replayOf({components, calls, ...limits}: StillData): ReplayData {
  const numberOf = (wanted: string) => components.findIndex(({name}) => name === wanted);
  return {...limits, duration: 1, warmUp: 0, times: [], bands: [], marks: [], marksLeftOut: 0, operation: '',
    requests: [],
    components: components.map(({perSecond, loads, ...component}) => ({...component, region: '', insides: [],
      names: [], rings: [], series: [{name: 'requests', unit: '1/s', times: [0], values: [perSecond]}],
      instances: [...loads].sort((one, other) => other - one).slice(0, BARS_MAX).map(load => ({address: component.name,
        resources: [{name: 'cores', start: 0, width: 1, busy: [100 * load], waiting: []}]}))})),
    calls: calls.map(({from, to}) => ({from: numberOf(from), to: numberOf(to), sent: [], failed: []}))
      .filter(({from, to}) => from >= 0 && to >= 0)};
}

/** Replaces the image in `root`. */
export function showStill(root: Element, still: StillData): void {
  const moment = new Moment(replayOf(still), 0);
  const diagram: Overview = new Overview(moment.data, () => diagram.show(moment));
  const fit = () => {
    diagram.fit(root.clientWidth);
    diagram.show(moment);
  };
  root.replaceChildren(diagram.element, diagram.switch);
  addEventListener('resize', fit);
  fit();
}
