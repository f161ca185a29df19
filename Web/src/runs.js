import { cssColor } from "./dom.js";

/** Decodes a row from the module. Sources/Apps/WebScreen/FrameEncoder.swift describes the format. */
export function decodeRuns(encoded) {
  let column = 0;
  return encoded.map(([text, columns, color, background, flags]) => {
    const isASCII = /^[ -~]*$/.test(text);
    const characterColumns = flags & 4 ? 2 : 1;
    column += columns;
    return {
      column: column - columns,
      columns,
      text,
      isASCII,
      /** How many times `text` is repeated. */
      count: isASCII ? 1 : columns / characterColumns,
      color: cssColor(color),
      background: cssColor(background),
      isBold: Boolean(flags & 1),
      isUnderlined: Boolean(flags & 2),
    };
  });
}

const FIELDS = ["column", "columns", "text", "color", "background", "isBold", "isUnderlined"];

/** The runs of a row that were not there `before`. */
export function changedRuns(runs, before) {
  let position = 0;
  return runs.filter((run) => {
    while (position < before.length && before[position].column < run.column) position++;
    return position === before.length || FIELDS.some((name) => before[position][name] !== run[name]);
  });
}
