// What the page and the engine say to each other. web/src/figure answers the requests.

import type { Table } from '../scorecard/table.d.ts';

/** Something that the reader does. */
export type Input =
  | { type: 'press'; button: number }
  | { type: 'choose'; control: number; option: number }
  | { type: 'click'; node: number }
  | { type: 'start-over' };

/** Asks for a picture of this size, after playing `seconds` or after it `skips` to the most telling moment. One that `poses` presses a button first. */
export type FrameRequest = (Input | { type: 'frame' }) & { seconds: number; width: number; height: number; skips: boolean; poses?: boolean };

/** `measure` replies with a scorecard's cell, and `reason` with the paragraphs that explain a cell's figure. */
export type SourceRequest = { source: string } & ({ type: 'open' | 'reason' } | { type: 'measure'; cell: number });

/** Asks which parts a request is waiting `for`. `untilInput` leaves out those that can wait until the reader does something. */
export type NeedsRequest = { type: 'needs'; source: string; for?: SourceRequest['type']; untilInput?: boolean };

export type Request = { id: number } & (FrameRequest | SourceRequest | NeedsRequest | { type: 'close' });

/** How the page reaches an engine, and whether it is the app itself. Each `lane` but 0 is a worker for one caller. */
export interface Host {
  connect(language: string, lane?: number): { ask(request: Request): Promise<any>; close?(): void };
  isApp: boolean;
}

export interface Control {
  kind: 'choice' | 'switch' | 'slider';
  label: string;
  showsLabel: boolean;
  options: string[];
}

/** The things that a figure consists of. */
export interface Outline {
  title: string;
  controls: Control[];
  buttons: string[];
  numbers: string[];
  hasCaption: boolean;
  isClickable: boolean;
}

export interface Mistake {
  line: number;
  text: string;
}

/** The reply to `open`. */
export type Opened = Outline | { table: Table; builtIn?: string | null } | { mistakes: Mistake[] };

export interface Picture {
  /** Markup in which all text is escaped. */
  svg: string;
  description: string;
  /** The nodes that the reader may click. An area is x, y, width and height. */
  servers: { node: number; name: string; isUp: boolean; area: number[] }[];
}

export interface State {
  caption: { text: string; rule: string; isNews: boolean } | null;
  numbers: { label: string; text: string; isBad: boolean }[];
  /** The index of each control's option. */
  options: number[];
  /** Whether each button has been pressed, and cannot be pressed again. */
  used: boolean[];
  isEdited: boolean;
}

/** The reply to a `FrameRequest`. It leaves out what has not changed. */
export interface Frame {
  /** The markup of the messages. */
  messages: string;
  picture?: Picture;
  state?: State;
  /** The URL fragment that opens the run. */
  link?: string;
  /** Whether the run has moved to another time. */
  hasJumped: boolean;
  /** Why the input was not applied. */
  refusal: string | null;
}

/** A worker says which figure it is computing, if any, and answers each request by its number. */
export type WorkerMessage =
  | { busyWith: number | null }
  | { isReady: true }
  | { number: number; reply?: unknown; error?: string; hasCrashed?: boolean };

/** What the build knows about the site (crates/xtask/src/embed_script.rs). */
export interface Site {
  /** The query of every file's URL. */
  query: string;
  styles: string;
  /** The messages that start with `figure-page-`, or with `scorecard-view-` for a scorecard, by language. */
  texts: Record<string, Record<string, string>>;
  /** The index of the excerpts that web/boot.js describes, or null if the build is not split. */
  excerpts: string | null;
}

declare global {
  const SITE: Site;
}
