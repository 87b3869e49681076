import type {Desk} from './desk.ts';
import type {Jobs} from './jobs.ts';
import type {Outcome, Program} from './program.ts';
import type {Tabs} from './tabs.ts';

/** The parts of the page that all panels use. */
export interface Parts {
  program: Program;
  desk: Desk;
  jobs: Jobs;
  tabs: Tabs;
  /** False if the scenario has mistakes; the status line then says so. */
  mayRun(): Promise<boolean>;
  /** Marks the mistakes that have ended a run of the text `version`. False if it has none with a place. */
  markMistakes(outcome: Outcome, version: string): boolean;
}
