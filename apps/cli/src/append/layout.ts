/** Finds the delimiter and the header of a table from its first lines. */
import { CliError } from "../cli-error.js";
import { RECORD_CHARS_MAX, type ReadOptions } from "./reader.js";
import { isFilled, type Row, Rows } from "./rows.js";

const DELIMITERS = [",", ";", "\t", "|"];
/** A table shows its layout within so many lines. */
const HEAD_LINES_MAX = 1000;
/** Excel's way to name the delimiter, in the first line. */
const SEP_LINE = /^"?sep=([^"\r\n])"?[,;\t]*[\r\n]/i;

export interface Layout {
  readonly delimiter: string;
  /** Where the table begins, after its titles. */
  readonly firstLine: number;
  readonly hasSepLine: boolean;
  /** Whether two rows in a row have the same number of cells, at least two. */
  readonly isCertain: boolean;
}

interface Trial {
  readonly delimiter: string;
  readonly rows: Rows;
  /** The first row with two filled cells. Rows above it are titles. */
  header?: Row;
  previous?: Row;
  fits?: boolean;
  error?: CliError;
}

/** Reads the head with each delimiter, and stops at the first line that decides between them. */
export class LayoutFinder {
  readonly #options: ReadOptions;
  #trials: Trial[] | undefined;
  #hasSepLine = false;
  #begun = "";
  #chars = 0;
  #lines = 0;

  constructor(options: ReadOptions) {
    this.#options = options;
  }

  /** @returns undefined while it needs more text. */
  read(piece: string): Layout | undefined {
    for (const [part] of piece.matchAll(/[^\r\n]*[\r\n]|[^\r\n]+/gy)) {
      this.#begun += part;
      if (this.#chars + this.#begun.length > 2 * RECORD_CHARS_MAX) return this.end();
      if (!/[\r\n]/.test(part.slice(-1))) break;
      const layout = this.#readLine();
      if (layout !== undefined) return layout;
      if (this.#lines > HEAD_LINES_MAX + 2 * (this.#options.headerRow ?? 0)) return this.end();
    }
    return undefined;
  }

  end(): Layout {
    this.#begun += "\n";
    const layout = this.#readLine();
    if (layout !== undefined) return layout;
    // The table has one column, one row, or a fault that its reader will name.
    const trials = this.#trials ?? [];
    const width = ({ header }: Trial): number => header?.cells.length ?? 0;
    const [best] = trials.toSorted((one, other) => width(other) - width(one));
    return this.#layoutOf(best);
  }

  #readLine(): Layout | undefined {
    const text = this.#begun;
    this.#begun = "";
    this.#chars += text.length;
    this.#lines += 1;
    this.#trials ??= this.#start(text);
    for (const trial of this.#trials) advance(trial, text);
    // The lines within a quoted cell may look like a table of their own. The earlier header wins.
    const open = this.#trials.filter(({ fits, rows, error }) => fits || (rows.isInQuotes && error === undefined));
    const top = Math.min(...open.map(({ header }) => header?.line ?? Number.POSITIVE_INFINITY));
    const fitting = open.filter(({ fits, header }) => fits && header?.line === top);
    // Texts often have commas, but hardly ever the same number of tabs.
    const best = fitting.find(({ delimiter }) => delimiter === "\t") ?? fitting[0];
    if (best !== undefined && best.delimiter !== "\t" && fitting.length > 1) {
      const both = fitting.map(({ delimiter }) => `"${delimiter}"`).join(" or ");
      throw new CliError(
        `the cells of line ${best.header?.line} may be separated by ${both}. Say which with --delimiter`,
      );
    }
    if (best !== undefined) return this.#layoutOf(best);
    const { headerRow, columns } = this.#options;
    const isGiven = this.#trials.length === 1 && (headerRow !== undefined || columns !== undefined);
    return isGiven ? this.#layoutOf(this.#trials[0]) : undefined;
  }

  #start(firstLine: string): Trial[] {
    const named = SEP_LINE.exec(firstLine)?.[1];
    this.#hasSepLine = named !== undefined;
    const given = this.#options.delimiter ?? named ?? (this.#options.format === "tsv" ? "\t" : undefined);
    return (given === undefined ? DELIMITERS : [given]).map((delimiter) => ({
      delimiter,
      rows: new Rows(delimiter, this.#options.headerRow ?? (this.#hasSepLine ? 2 : 1)),
    }));
  }

  #layoutOf(trial: Trial | undefined): Layout {
    const top = this.#hasSepLine ? 2 : 1;
    const found = this.#options.columns === undefined && trial?.fits ? trial.header?.line : undefined;
    return {
      delimiter: trial?.delimiter ?? ",",
      firstLine: this.#options.headerRow ?? found ?? top,
      hasSepLine: this.#hasSepLine,
      isCertain: trial?.fits === true || this.#hasSepLine,
    };
  }
}

function advance(trial: Trial, text: string): void {
  if (trial.error !== undefined) return;
  try {
    for (const row of trial.rows.read(text)) {
      if (trial.header !== undefined && row.cells.length > 1) {
        trial.fits ||= row.cells.length === trial.previous?.cells.length;
      }
      if (row.cells.filter(isFilled).length > 1) trial.header ??= row;
      trial.previous = row;
    }
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    trial.error = error;
  }
}
