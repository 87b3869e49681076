// The shapes of the kinds, for the drawing of napkin.html and for the diagram of a report.

export type Shape = 'people' | 'hexagon' | 'stack' | 'pill' | 'cylinder' | 'pipe' | 'note' | 'box';

/** bundle.mjs derives this from the keys that each kind has in the schema. */
declare const KIND_SHAPES: Record<string, Shape>;

export const shapeOf = (kind: string): Shape => Object.hasOwn(KIND_SHAPES, kind) ? KIND_SHAPES[kind] : 'box';

/** A shape extends at most this far beyond the rectangle for its text. */
export const OVERHANG = 12;

function rounded(x: number, width: number, height: number, radius: number): string {
  const corner = (dx: number, dy: number) => `a${radius} ${radius} 0 0 1 ${dx * radius} ${dy * radius}`;
  return `M${x + radius} 0H${x + width - radius}${corner(1, 1)}V${height - radius}${corner(-1, 1)}`
    + `H${x + radius}${corner(-1, -1)}V${radius}${corner(1, -1)}Z`;
}

/** How far a shape extends to each side of its rectangle, and above it. */
export function marginsOf(shape: Shape): {x: number, y: number} {
  return {x: ['hexagon', 'pill', 'pipe'].includes(shape) ? 8 : 0,
    y: ['people', 'cylinder'].includes(shape) ? OVERHANG : shape === 'stack' ? 8 : 0};
}

/** Two paths around a rectangle at the origin: the outline, and lines without a fill. */
export function pathsOf(shape: Shape, width: number, height: number): [outline: string, trim: string] {
  const [middle, half] = [width / 2, height / 2];
  const box = rounded(0, width, height, 9);
  switch (shape) {
    case 'people': {
      const person = (x: number) => `M${x - 7} 0a7 6 0 0 1 14 0M${x - 3.5}-10.5a3.5 3.5 0 0 1 7 0a3.5 3.5 0 0 1-7 0`;
      return [box, [-17, 0, 17].map(offset => person(middle + offset)).join('')];
    }
    case 'hexagon': return [`M9 0H${width - 9}L${width + 8} ${half}L${width - 9} ${height}H9L-8 ${half}Z`, ''];
    case 'stack': return [box, `M7 0q0-4 6-4H${width - 13}q6 0 6 4M15-4q0-4 6-4H${width - 21}q6 0 6 4`];
    case 'pill': return [rounded(-8, width + 16, height, Math.min(half, 30)), ''];
    case 'cylinder':
      return [`M0-4A${middle} 8 0 0 1 ${width}-4V${height - 3}A${middle} 8 0 0 1 0 ${height - 3}Z`,
        `M0-4A${middle} 8 0 0 0 ${width}-4`];
    case 'pipe':
      return [`M0 0H${width}A8 ${half} 0 0 1 ${width} ${height}H0A8 ${half} 0 0 1 0 0Z`,
        `M${width} 0A8 ${half} 0 0 0 ${width} ${height}`];
    case 'note': return [`M0 0H${width}V${height - 12}l-12 12H0Z`, `M${width} ${height - 12}h-12v12`];
    case 'box': return [box, ''];
  }
}
