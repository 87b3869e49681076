// The inside of the chosen component. Its recorded state decides which views it has.
import type {Component} from './data';
import {html, setText} from './dom';
import {logsView} from './logs';
import type {Moment} from './moment';
import {moveView} from './move';
import {partitionsView} from './partitions';
import {quorumView} from './quorum';
import {ringView} from './ring';
import {Servers} from './servers';
import {moment as momentText, withUnit} from './units';

export class Panel {
  private readonly title = html('h3');
  private readonly readings = html('span');
  private readonly views = html('div', {class: 'views'});
  private readonly rest = html('div');
  private servers?: Servers;
  private component?: Component;
  width = 0;
  readonly element = html('div', {class: 'inside'},
    html('div', {class: 'head'}, this.title, this.readings), this.views, this.rest);

  open(component: Component, hasActions: boolean): void {
    this.component = component;
    this.servers = new Servers(component, hasActions);
    this.rest.replaceChildren(this.servers.element);
  }

  show(moment: Moment): void {
    const {component} = this;
    if (!component) return;
    // The views have a backlog and copied rows more often than the series do.
    const {partitions, move} = moment.inside(component);
    const readings = (partitions || move ? [] : component.series).flatMap(series => {
      const value = moment.reading(series);
      if (value === undefined || series.unit === 'instances') return [];
      return `${series.name.replaceAll('_', ' ')} ${withUnit(value, series.unit)}`;
    });
    if (moment.time < moment.data.warmUp) readings.push('loads are not measured during the warm-up');
    const recorded = moment.data.times[moment.frame];
    if (component.insides.length > 1) readings.push(`state recorded at ${momentText(recorded, 2)}`);
    setText(this.title, `Inside ${component.name}, at ${momentText(moment.time, 2)}`);
    setText(this.readings, [component.kind.replaceAll('_', ' '), ...readings].join(' · '));
    const logs = logsView(component, moment, this.width);
    const keys = [moveView(component, moment), ringView(component, moment), quorumView(component, moment)];
    const isMoved = component.insides.some(([, inside]) => inside.move);
    const views = [...(isMoved ? [...keys, logs] : [logs, ...keys]), partitionsView(component, moment)];
    this.views.replaceChildren(...views.filter(view => view !== null));
    this.servers?.show(moment);
  }
}
