// Draws box-drawing characters, blocks and arrowheads, because fonts leave gaps between them.

/** The weight of each line's left, right, upper and lower arm: 1 is light, 2 is heavy and 3 is double. */
const LINES = Object.fromEntries(`
  ─1100 │0011 ┌0101 ┐1001 └0110 ┘1010 ├0111 ┤1011 ┬1101 ┴1110 ┼1111 ╴1000 ╶0100 ╵0010 ╷0001
  ━2200 ┃0022 ┏0202 ┓2002 ┗0220 ┛2020 ┣0222 ┫2022 ┳2202 ┻2220 ╋2222 ╸2000 ╺0200 ╹0020 ╻0002 ┿2211 ╂1122
  ═3300 ║0033 ╔0303 ╗3003 ╚0330 ╝3030 ╠0333 ╣3033 ╦3303 ╩3330 ╬3333
`.trim().split(/\s+/).map((entry) => [entry[0], [...entry.slice(1)].map(Number)]));
/** Whether the line is upright, its weight, and its number of dashes. */
const DASHES = {
  "╌": [false, 1, 1], "╍": [false, 2, 1], "┄": [false, 1, 2], "┅": [false, 2, 2], "┈": [false, 1, 3],
  "╎": [true, 1, 2], "╏": [true, 2, 2], "┆": [true, 1, 3], "┇": [true, 2, 3], "┊": [true, 1, 4],
};
/** The directions of a round corner's two arms. */
const CORNERS = { "╭": [1, 1], "╮": [-1, 1], "╰": [1, -1], "╯": [-1, -1] };
const DIAGONALS = { "╱": [1, 0], "╲": [0, 1] };
/** Left, top, right and bottom in eighths of a cell, and the opacity. */
const BLOCKS = {
  "▀": [0, 0, 8, 4], "▔": [0, 0, 8, 1], "▐": [4, 0, 8, 8], "▕": [7, 0, 8, 8],
  "░": [0, 0, 8, 8, 0.25], "▒": [0, 0, 8, 8, 0.5], "▓": [0, 0, 8, 8, 0.75],
  ...Object.fromEntries([..."▁▂▃▄▅▆▇█"].map((block, index) => [block, [0, 7 - index, 8, 8]])),
  ...Object.fromEntries([..."▏▎▍▌▋▊▉"].map((block, index) => [block, [0, 0, index + 1, 8]])),
};
/** The filled quarters of a cell, as bits: upper left, upper right, lower left and lower right. */
const QUADRANTS = { "▘": 1, "▝": 2, "▖": 4, "▗": 8, "▞": 6, "▚": 9, "▛": 7, "▜": 11, "▙": 13, "▟": 14 };
/** Directions to the right and down. Some systems would show the slanted arrows as emoji, and the others should match them. */
const ARROWS = { "←": [-1, 0], "→": [1, 0], "↑": [0, -1], "↓": [0, 1], "↖": [-1, -1], "↗": [1, -1], "↘": [1, 1], "↙": [-1, 1] };
/** Corners around the cell's centre, in half cell widths. A mark with no corners is a circle. */
const OUTLINES = [
  ["▶▷", [[-1, -1.1], [1, 0], [-1, 1.1]]], ["◀◁", [[1, -1.1], [-1, 0], [1, 1.1]]], ["▲△", [[-1, 0.9], [0, -1], [1, 0.9]]],
  ["▼▽", [[-1, -0.9], [0, 1], [1, -0.9]]], ["◆◇", [[-1, 0], [0, -1.15], [1, 0], [0, 1.15]]],
  ["■□", [[-0.9, -0.9], [0.9, -0.9], [0.9, 0.9], [-0.9, 0.9]]], ["●○", []],
];
const MARKS = Object.fromEntries(
  OUTLINES.flatMap(([pair, corners]) => [...pair].map((mark, index) => [mark, { corners, isFilled: index === 0 }])));

export const lightWidth = (cellWidth) => Math.max(1, Math.round(cellWidth / 10));

/** The thickness of a line. All weights are odd or all are even, so that they share a centre. */
function thickness(weight, cell) {
  const { light } = cell;
  return [0, light, light + 2 * Math.ceil(light / 2), light * 3][weight];
}

const inset = (length, width) => Math.floor((length - width) / 2);

function fillArms(context, [left, right, up, down], cell) {
  const [across, upright] = [Math.max(left, right), Math.max(up, down)];
  // Each arm reaches the far side of the line that it meets.
  const [jointWidth, jointHeight] = [upright || across, across || upright];
  const [x, y] = [inset(cell.width, jointWidth), inset(cell.height, jointHeight)];
  if (left) context.fillRect(cell.x, cell.y + inset(cell.height, left), x + jointWidth, left);
  if (right) context.fillRect(cell.x + x, cell.y + inset(cell.height, right), cell.width - x, right);
  if (up) context.fillRect(cell.x + inset(cell.width, up), cell.y, up, y + jointHeight);
  if (down) context.fillRect(cell.x + inset(cell.width, down), cell.y + y, down, cell.height - y);
}

function drawLine(context, weights, cell) {
  fillArms(context, weights.map((weight) => thickness(weight, cell)), cell);
  if (!weights.includes(3)) return;
  context.fillStyle = cell.background;
  fillArms(context, weights.map((weight) => (weight ? thickness(1, cell) : 0)), cell);
}

function drawDashes(context, [isUpright, weight, count], cell) {
  const width = thickness(weight, cell);
  const period = (isUpright ? cell.height : cell.width) / count;
  for (let dash = 0; dash < count; dash++) {
    const [start, length] = [Math.round((dash + 0.2) * period), Math.max(1, Math.round(period * 0.58))];
    if (isUpright) context.fillRect(cell.x + inset(cell.width, width), cell.y + start, width, length);
    else context.fillRect(cell.x + start, cell.y + inset(cell.height, width), length, width);
  }
}

/** The point at which light lines cross. */
function centre(cell) {
  const light = thickness(1, cell);
  return [cell.x + inset(cell.width, light) + light / 2, cell.y + inset(cell.height, light) + light / 2];
}

function drawCorner(context, [right, down], cell) {
  const [x, y] = centre(cell);
  const [edgeX, edgeY] = [cell.x + (right > 0 ? cell.width : 0), cell.y + (down > 0 ? cell.height : 0)];
  context.beginPath();
  context.moveTo(edgeX, y);
  context.arcTo(x, y, x, edgeY, Math.abs(edgeX - x));
  context.lineTo(x, edgeY);
  context.stroke();
}

function drawDiagonal(context, [top, bottom], cell) {
  context.beginPath();
  context.moveTo(cell.x + top * cell.width, cell.y);
  context.lineTo(cell.x + bottom * cell.width, cell.y + cell.height);
  context.stroke();
}

function drawBlock(context, [left, top, right, bottom, opacity = 1], cell) {
  const [x, y] = [Math.floor(cell.width * left / 8), Math.floor(cell.height * top / 8)];
  context.globalAlpha = opacity;
  context.fillRect(cell.x + x, cell.y + y, Math.ceil(cell.width * right / 8) - x, Math.ceil(cell.height * bottom / 8) - y);
  context.globalAlpha = 1;
}

function drawQuadrants(context, bits, cell) {
  for (let quarter = 0; quarter < 4; quarter++) {
    const [left, top] = [(quarter & 1) * 4, (quarter >> 1) * 4];
    if (bits & 1 << quarter) drawBlock(context, [left, top, left + 4, top + 4], cell);
  }
}

function drawArrow(context, [right, down], cell) {
  const [x, y] = centre(cell);
  const reach = cell.width * (right === 0 ? 0.55 : down === 0 ? 0.42 : 0.36);
  const [tipX, tipY, angle] = [x + right * reach, y + down * reach, Math.atan2(down, right)];
  const barb = (turn) => [tipX - Math.cos(angle + turn) * cell.width * 0.45, tipY - Math.sin(angle + turn) * cell.width * 0.45];
  context.lineWidth = Math.max(1, cell.width / (cell.isBold ? 6 : 8));
  context.beginPath();
  context.moveTo(x - right * reach, y - down * reach);
  context.lineTo(tipX, tipY);
  context.moveTo(...barb(Math.PI / 4));
  context.lineTo(tipX, tipY);
  context.lineTo(...barb(-Math.PI / 4));
  context.stroke();
}

function drawMark(context, { corners, isFilled }, cell) {
  const [x, y] = [cell.x + cell.width / 2, centre(cell)[1]];
  const radius = (cell.width - (isFilled ? 0 : context.lineWidth)) / 2;
  context.beginPath();
  if (corners.length === 0) context.arc(x, y, radius * 0.94, 0, 2 * Math.PI);
  for (const [dx, dy] of corners) context.lineTo(x + dx * radius, y + dy * radius);
  context.closePath();
  if (isFilled) context.fill();
  else context.stroke();
}

const SHAPES = new Map([
  [LINES, drawLine], [DASHES, drawDashes], [CORNERS, drawCorner], [DIAGONALS, drawDiagonal], [BLOCKS, drawBlock],
  [QUADRANTS, drawQuadrants], [ARROWS, drawArrow], [MARKS, drawMark],
].flatMap(([table, draw]) => Object.entries(table).map(([character, shape]) => [character, { draw, shape }])));

/** A row of these is drawn as one wide cell. */
const STRETCHED = "─━═█";

export const isShape = (text) => SHAPES.has(text);

/** Draws a shape `count` times, starting in `cell`, which has an x, y, width, height, color, background and isBold. */
export function drawShapes(context, character, count, cell) {
  const { draw, shape } = SHAPES.get(character);
  const place = { ...cell, light: lightWidth(cell.width) };
  context.strokeStyle = cell.color;
  context.lineWidth = place.light;
  context.lineJoin = "round";
  if (STRETCHED.includes(character)) place.width *= count;
  for (; place.x < cell.x + count * cell.width; place.x += place.width) {
    context.fillStyle = cell.color;
    draw(context, shape, place);
  }
}
