// The switch between the drawing, the YAML, and both. The browser remembers the choice.
import {saveSetting, setting} from '../workplace/shelf.ts';
import {byId} from '../workplace/text.ts';

const VIEWS = ['drawing', 'both', 'text'] as const;
type View = typeof VIEWS[number];

export const currentView = () => document.body.dataset.view as View;

export const isNarrow = matchMedia('(max-width: 799.9px)');

/** The size of the canvas on a phone, as drawing.css sets it. */
export const phoneRoom = () => ({width: innerWidth, height: 0.62 * innerHeight});

export function showView(view: View): void {
  if (view !== currentView()) byId(`view-${view}`).click();
}

export function keepViews(onChange: () => void): void {
  const mark = (view: View) => {
    document.body.dataset.view = view;
    VIEWS.forEach(one => byId(`view-${one}`).ariaPressed = String(one === view));
  };
  mark(VIEWS.find(view => view === setting('view')) ?? 'drawing');
  VIEWS.forEach(view => byId(`view-${view}`).addEventListener('click', () => {
    mark(view);
    saveSetting('view', view);
    onChange();
  }));
}
