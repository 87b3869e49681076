// The moment and the period that a page shows. The replay and all charts over time follow one clock.

export interface Period {
  since: number;
  until: number;
}

export interface Band extends Period {
  text: string;
}

/** All times are simulated seconds. */
export class Clock {
  now: number | null = null;
  from = 0;
  to: number;
  private readonly onMove: (() => void)[] = [];
  private readonly onZoom: (() => void)[] = [];

  constructor(readonly duration: number, readonly warmUp = 0, readonly bands: Band[] = [],
    readonly skipped: Period[] = []) {
    this.to = duration;
  }

  get isZoomed(): boolean {
    return this.from > 0 || this.to < this.duration;
  }

  /** The end of a jump is simulated again, unless the run ends there. */
  isSkipped(time: number): boolean {
    return this.skipped.some(({since, until}) => since <= time && (time < until || until >= this.duration));
  }

  /** Tells how many seconds of a period the run has skipped. */
  skippedWithin(from: number, to: number): number {
    return this.skipped.reduce((sum, {since, until}) =>
      sum + Math.max(0, Math.min(to, until) - Math.max(from, since)), 0);
  }

  whenMoved(listener: () => void): void {
    this.onMove.push(listener);
  }

  whenZoomed(listener: () => void): void {
    this.onZoom.push(listener);
  }

  /** Shifts a zoomed period so that it includes the moment. */
  move(time: number): void {
    this.now = Math.min(this.duration, Math.max(0, time));
    if (this.now < this.from || this.now > this.to) this.zoomBy(1);
    this.onMove.forEach(listener => listener());
  }

  zoom(from: number, to: number): void {
    const length = Math.min(this.duration, Math.max(to - from, this.duration / 10000));
    this.from = Math.max(0, Math.min(from, this.duration - length));
    this.to = Math.min(this.duration, this.from + length);
    this.onZoom.forEach(listener => listener());
  }

  /** Multiplies the length of the period, with the moment in its middle. */
  zoomBy(factor: number): void {
    const half = (this.to - this.from) * factor / 2;
    const middle = this.now ?? (this.from + this.to) / 2;
    this.zoom(middle - half, middle + half);
  }
}
