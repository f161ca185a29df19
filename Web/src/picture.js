// Paints rows on a canvas, for the screen and for a PNG.
import { drawShapes, isShape, lightWidth } from "./shapes.js";

/** The width of a character, as a fraction of the font's size. */
export function characterWidth(family) {
  const context = document.createElement("canvas").getContext("2d");
  context.font = `200px ${family}`;
  return context.measureText("0").width / 200;
}

export class Painter {
  /** The cell's size is in the canvas's pixels. Create a new painter whenever the canvas is resized. */
  constructor(context, { cellWidth, cellHeight }, family) {
    Object.assign(this, { context, cellWidth, cellHeight });
    const size = Math.min(cellWidth / characterWidth(family), cellHeight * 0.9);
    this.baseline = Math.round(cellHeight / 2 + size * 0.35);
    /** The regular and the bold font, and whether a string in it stays in its cells. Otherwise each character is placed separately. */
    this.fonts = ["", "bold "].map((weight) => {
      context.font = `${weight}${size}px ${family}`;
      return { name: context.font, fits: Math.abs(context.measureText("0".repeat(100)).width - 100 * cellWidth) < 1 };
    });
    this.font = null;
    context.textAlign = "center";
  }

  paint(runs, row) {
    const { context, cellWidth, cellHeight } = this;
    const y = row * cellHeight;
    for (const run of runs) {
      const [x, width] = [run.column * cellWidth, run.columns * cellWidth];
      context.fillStyle = run.background;
      context.fillRect(x, y, width, cellHeight);
      context.fillStyle = run.color;
      if (run.isUnderlined) context.fillRect(x, y + cellHeight - 2 * lightWidth(cellWidth), width, lightWidth(cellWidth));
      if (isShape(run.text)) {
        const { color, background, isBold } = run;
        drawShapes(context, run.text, run.count, { x, y, width: cellWidth, height: cellHeight, color, background, isBold });
      } else if (run.text.trim()) {
        this.write(run, x, y, width);
      }
    }
  }

  write(run, x, y, width) {
    const { context } = this;
    const font = this.fonts[Number(run.isBold)];
    if (font !== this.font) context.font = (this.font = font).name;
    // A glyph that reached into another run would stay there when this one is painted over.
    context.save();
    context.beginPath();
    context.rect(x, y, width, this.cellHeight);
    context.clip();
    const parts = !run.isASCII ? Array(run.count).fill(run.text) : font.fits ? [run.text] : [...run.text];
    const step = width / parts.length;
    parts.forEach((part, index) => context.fillText(part, x + (index + 0.5) * step, y + this.baseline, run.isASCII ? undefined : step));
    context.restore();
  }
}

/** Returns a promise of a PNG of the rows. It is about twice the usual size on the screen, to stay sharp on a slide. */
export function screenPNG(rows, columns, family) {
  // Some browsers refuse a canvas of more than 16 million pixels.
  const cellWidth = Math.min(18, Math.floor(Math.sqrt(8e6 / (columns * rows.length))));
  const cellHeight = cellWidth * 2;
  const canvas = Object.assign(document.createElement("canvas"), { width: columns * cellWidth, height: rows.length * cellHeight });
  const painter = new Painter(canvas.getContext("2d"), { cellWidth, cellHeight }, family);
  rows.forEach((runs, row) => painter.paint(runs, row));
  return new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
}
