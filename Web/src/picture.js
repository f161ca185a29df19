// Paints rows on a canvas: everything but the text for the screen, and all of it for a PNG.
import { drawShapes, isShape, lightWidth } from "./shapes.js";

export function paintShapes(context, runs, row, { cellWidth, cellHeight }) {
  const y = row * cellHeight;
  for (const run of runs) {
    context.fillStyle = run.background;
    context.fillRect(run.column * cellWidth, y, run.columns * cellWidth, cellHeight);
  }
  for (const run of runs) {
    const x = run.column * cellWidth;
    if (isShape(run.text)) {
      const { color, background, isBold } = run;
      drawShapes(context, run.text, run.count, { x, y, width: cellWidth, height: cellHeight, color, background, isBold });
    }
    if (run.isUnderlined) {
      context.fillStyle = run.color;
      context.fillRect(x, y + cellHeight - 2 * lightWidth(cellWidth), run.columns * cellWidth, lightWidth(cellWidth));
    }
  }
}

/** The width of a character, as a fraction of the font's size. */
export function characterWidth(family) {
  const context = document.createElement("canvas").getContext("2d");
  context.font = `200px ${family}`;
  return context.measureText("0").width / 200;
}

/** Returns a promise of a PNG of the rows. It is about twice the usual size on the screen, to stay sharp on a slide. */
export function screenPNG(rows, columns, family) {
  // Some browsers refuse a canvas of more than 16 million pixels.
  const cellWidth = Math.min(18, Math.floor(Math.sqrt(8e6 / (columns * rows.length))));
  const cellHeight = cellWidth * 2;
  const canvas = Object.assign(document.createElement("canvas"), { width: columns * cellWidth, height: rows.length * cellHeight });
  const context = canvas.getContext("2d");
  const fontSize = Math.min(cellWidth / characterWidth(family), cellHeight * 0.88);
  rows.forEach((runs, row) => paintShapes(context, runs, row, { cellWidth, cellHeight }));
  context.textAlign = "center";
  rows.forEach((runs, row) => {
    for (const run of runs.filter(({ text }) => !isShape(text))) {
      const characters = run.isASCII ? [...run.text] : Array(run.count).fill(run.text);
      const width = run.columns * cellWidth / characters.length;
      context.font = `${run.isBold ? "bold " : ""}${fontSize}px ${family}`;
      context.fillStyle = run.color;
      const baseline = (row + 0.5) * cellHeight + fontSize * 0.35;
      characters.forEach((character, index) => context.fillText(character, run.column * cellWidth + (index + 0.5) * width, baseline));
    }
  });
  return new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
}
