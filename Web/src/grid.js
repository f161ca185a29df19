// Chooses the size of a cell. Cells are whole device pixels, so that lines and blocks join at any zoom.

const SMALLEST = { columns: 80, rows: 24 };
const LARGEST = { columns: 500, rows: 200 };
/** Sizes at which the screen shows more panes, best first. Each is worth a slightly smaller font. */
const ROOMY = [{ columns: 120, rows: 36 }, { columns: 108, rows: 30 }];

/** Returns the grid for an area of `width` by `height` device pixels, at `scale` device pixels for each CSS pixel. */
export function chooseGrid(width, height, scale) {
  const grid = (cellWidth, cellHeight = cellWidth * 2) => ({
    cellWidth,
    cellHeight,
    columns: Math.max(1, Math.min(Math.floor(width / cellWidth), LARGEST.columns)),
    rows: Math.max(1, Math.min(Math.floor(height / cellHeight), LARGEST.rows)),
  });
  const holds = (candidate, size) => candidate.columns >= size.columns && candidate.rows >= size.rows;
  const pixels = (cssPixels) => Math.max(3, Math.round(cssPixels * scale));
  for (const size of [...ROOMY, SMALLEST]) {
    for (let cellWidth = pixels(9); cellWidth >= pixels(8); cellWidth--) {
      if (holds(grid(cellWidth), size)) return grid(cellWidth);
    }
  }
  // Shrink the font until 80 by 24 cells fit, and set the lines closer if height is what is missing.
  const tallest = Math.floor(height / SMALLEST.rows);
  const cellWidth = Math.max(3, Math.min(Math.floor(width / SMALLEST.columns), Math.floor(tallest / 1.8), pixels(9)));
  return grid(cellWidth, Math.max(5, Math.min(tallest, cellWidth * 2)));
}
