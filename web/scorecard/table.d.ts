// A scorecard as it is shown. crates/lab/src/teach/scorecard/table.rs describes the fields.

export interface Heading {
  name: string;
  note: string;
  choose: string;
  settings: string;
}

export interface Cell {
  row: string;
  column: string;
  text: string;
  detail: string;
  tone: 'neutral' | 'good' | 'warning' | 'bad';
  facts: string[];
  range: string;
  troubled: number;
  /** This and the rest are null if the column does not apply to the row. */
  link: string | null;
  comparison: string | null;
  figure: string | null;
}

export interface Table {
  title: string;
  notes: string;
  method: string;
  link: string;
  rows: Heading[];
  columns: Heading[];
  /** Row by row. A cell is null until it has been measured. */
  cells: (Cell | null)[];
}
