import { cssColor } from "./dom.js";

/** Decodes a row from the module. Sources/WebScreen/FrameEncoder.swift describes the format. */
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
