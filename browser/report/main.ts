// The front end of all pages that napkin writes. C++ writes the text and the tables, and hands over data as JSON.
import 'uplot/dist/uPlot.min.css';
import './chart.css';
import './replay.css';
import {Chart, type ChartData} from './chart';
import {Clock} from './clock';
import type {ReplayData} from './data';
import {html} from './dom';
import {Replay} from './replay';
import {foldSections} from './sections';
import {showStill, type StillData} from './still';
import {inWords} from './words';

const LONG_STORY_LETTERS = 400;

const dataIn = (element: Element): unknown => JSON.parse(element.querySelector('.data')?.textContent ?? '');

const figures = [...document.querySelectorAll<HTMLElement>('figure.chart')]
  .map(figure => ({figure, data: dataIn(figure) as ChartData}));
const overTime = figures.filter(({data}) => data.overTime);
const root = document.getElementById('replay');
const run = root && inWords(dataIn(root) as ReplayData);
const times = overTime.flatMap(({data}) => data.series.flatMap(series => series.x ?? []));
const clock = run ? new Clock(run.duration, run.warmUp, run.bands, run.skipped)
  : new Clock(times.reduce((last, time) => Math.max(last, time), 0), undefined, undefined, overTime[0]?.data.skipped);

const hasReplay = root && run && run.duration > 0;
const details = [...document.querySelectorAll('section:has(#replay) ~ section')];
// The picture follows the verdict and its story. The tables of objectives then follow the picture.
const objectives = hasReplay ? document.querySelectorAll('.first > .lead ~ *') : [];
if (objectives.length > 0) root?.closest('section')?.after(html('section', {}, ...objectives));
const story = !hasReplay ? null : document.querySelector('.first > .lead');
story?.parentElement?.classList.toggle('compact', story.textContent.length > LONG_STORY_LETTERS);
// The diagram measures the space below the story.
const replay = hasReplay ? new Replay(root, run, clock) : null;
// All figures need their place in a grid before the first one is measured.
figures.forEach(({figure}) => figure.removeAttribute('hidden'));
const widths = figures.map(({figure}) => figure.clientWidth);
figures.forEach(({figure, data}, index) => new Chart(figure, widths[index], data, data.overTime ? clock : null));
overTime[0]?.figure.before(html('p', {class: 'hint'},
  'Drag across a chart to zoom all charts; double-click for the whole run. A click chooses the moment.'));
for (const boxes of document.querySelectorAll('.still > .boxes')) {
  showStill(boxes.parentElement!, JSON.parse(boxes.textContent) as StillData);
}
// The charts need their widths first.
if (replay) foldSections(details);
replay?.start();
