// A drawing from a wide screen would be too small on a phone. The phone then shows the automatic layout, which runs
// downwards, with the notes below it.
import type {Size} from '../report/layout.ts';
import type {Note} from '../workplace/shelf.ts';
import {boundsOf} from './layout.ts';
import type {Layout} from './layout.ts';
import {slipsOf} from './notes.ts';

export interface Sheet {
  layout: Layout;
  notes: Note[];
}

/** At this scale, the name of a box has letters of about 10 pixels. */
const READABLE_SCALE = 0.7;
/** A smaller gain is not worth the loss of the user's own arrangement. */
const GAIN_MIN = 1.2;
const NOTE_GAP = 10;

function scaleOf({layout, notes}: Sheet, room: Size): number {
  const {width, height} = boundsOf(layout, slipsOf(notes));
  return Math.min(room.width / width, room.height / height);
}

function stackedBelow(layout: Layout, notes: Note[]): Note[] {
  const bounds = boundsOf(layout, []);
  let bottom = bounds.y + bounds.height;
  return slipsOf(notes).map(({note, width, height}) => {
    const y = bottom;
    bottom += height + NOTE_GAP;
    return {...note, x: Math.round(bounds.x + (bounds.width - width) / 2), y: Math.round(y)};
  });
}

/** Nothing if the user's own sheet is readable in this room, or nearly as large. */
export function uprightSheet(own: Sheet, automatic: Layout, room: Size): Sheet | undefined {
  const upright = {layout: automatic, notes: stackedBelow(automatic, own.notes)};
  const scale = scaleOf(own, room);
  return scale < READABLE_SCALE && scaleOf(upright, room) > GAIN_MIN * scale ? upright : undefined;
}
