// The command line of napkin, as the page calls it. The page has no simulation and no rule of its own: each of its
// answers is that of a command.

/** Texts by their paths. */
export type Files = Record<string, string>;

export interface Command {
  words: string[];
  /** The working folder: `/out`, or one below `/scenarios`. */
  folder?: string;
  /** The contents of `/scenarios`. */
  files?: Files;
  /** The width of printed tables. */
  columns?: number;
}

export interface Progress {
  /** Of the work that is done. It is 0 in a search, and falls if further runs become necessary. */
  share: number;
  details: string;
}

/** A record on standard error, see cli/process/notices.h. */
export type Notice = Progress | {refusal: string};

export interface Outcome {
  status: number;
  output: string;
  /** For the user to read. */
  errors: string;
  /** Why the command has failed, in one sentence; not every failure has one. */
  reason?: string;
  /** The pages, scenarios and results that the command wrote below `/out`. */
  files: Files;
}

export type Order = Required<Command> & {module: WebAssembly.Module};
export type Reply = {progress: Progress} | {ended: Outcome};

export interface Watcher {
  signal?: AbortSignal;
  onProgress?: (progress: Progress) => void;
}

const IDLE_WORKERS_MAX = 2;

export class Program {
  private readonly idle: Worker[] = [];
  private readonly address: string;

  constructor(private readonly module: WebAssembly.Module, workerScript: string) {
    this.address = URL.createObjectURL(new Blob([workerScript], {type: 'text/javascript'}));
  }

  /** Commands may run side by side. The result is null if the signal has ended the command. */
  run(command: Command, {signal, onProgress}: Watcher = {}): Promise<Outcome | null> {
    if (signal?.aborted) return Promise.resolve(null);
    const worker = this.idle.pop() ?? new Worker(this.address);
    return new Promise(resolve => {
      const end = (outcome: Outcome | null, isUsable = false) => {
        signal?.removeEventListener('abort', stop);
        worker.onmessage = worker.onerror = null;
        if (isUsable && this.idle.length < IDLE_WORKERS_MAX) this.idle.push(worker);
        else worker.terminate();
        resolve(outcome);
      };
      const stop = () => end(null);
      signal?.addEventListener('abort', stop);
      worker.onmessage = ({data}: MessageEvent<Reply>) =>
        'ended' in data ? end(data.ended, true) : onProgress?.(data.progress);
      worker.onerror = error => end({status: 5, output: '', errors: `napkin: ${error.message}`, files: {}});
      worker.postMessage({module: this.module, folder: '/out', files: {}, columns: 80, ...command} satisfies Order);
    });
  }

  /** The JSON that a short command prints. Throws if the command fails. */
  async json<Data>(...words: string[]): Promise<Data> {
    const outcome = await this.run({words});
    if (outcome?.status !== 0) throw new Error(outcome?.errors);
    return JSON.parse(outcome.output) as Data;
  }
}
