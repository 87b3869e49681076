// Folds the details of a report under their headings. Paper gets all of them.
import {html} from './dom';

export function foldSections(sections: Element[]): void {
  const folds = sections.flatMap(section => {
    const heading = section.querySelector('h2');
    if (!heading) return [];
    const fold = html('details', {class: 'fold'}, html('summary', {}, heading));
    section.replaceWith(fold);
    fold.append(section);
    return fold;
  });
  addEventListener('beforeprint', () => {
    const closed = folds.filter(fold => !fold.open);
    closed.forEach(fold => (fold.open = true));
    addEventListener('afterprint', () => closed.forEach(fold => (fold.open = false)), {once: true});
  });
}
