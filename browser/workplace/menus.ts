// The menus of the header, and the cards below the drawing. Each is a <details> with the name "menus".
const opened = () => document.querySelector<HTMLDetailsElement>('details[name=menus][open]');

function close(menu: HTMLDetailsElement): void {
  menu.open = false;
  menu.querySelector('summary')!.focus();
}

export function keepMenus(): void {
  for (const type of ['pointerdown', 'focusin']) {
    addEventListener(type, ({target}) => {
      const menu = opened();
      if (menu && !menu.contains(target as Node)) menu.open = false;
    }, {capture: true});
  }
  // Before the entry acts, so that a dialog gives the focus back to the title of the menu.
  addEventListener('click', ({target}) => {
    const menu = (target as Element).closest('button')?.closest<HTMLDetailsElement>('header details[open]');
    if (menu) close(menu);
  }, {capture: true});
  addEventListener('keydown', event => {
    const menu = opened();
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (menu && event.key === 'Escape') close(menu);
    if (!step || !menu?.closest('header')) return;
    event.preventDefault();
    const stops = [...menu.querySelectorAll<HTMLElement>('summary, button')].filter(one => one.offsetParent);
    stops.at((stops.indexOf(event.target as HTMLElement) + step) % stops.length)!.focus();
  });
}
