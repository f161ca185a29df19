// Paints the scenes of Sources/Screen/Pictures/Scene/CountScenes.swift: a tally, and the results.
import { clamp, fitting, layer, measure, shape, sum, TEXT_SIZE_MIN, wrapped } from "./pen.js";
import { paintCell } from "./table.js";

/** Heights, in multiples of the text's size. */
const OPTION_HEIGHT = 2.1;
const LINE_HEIGHT = 1.35;
/** A result of at least this height has its reason on a line of its own. */
const DOUBLE_HEIGHT = 2.3;
const OPTION_HEIGHT_MIN_PIXELS = TEXT_SIZE_MIN * 1.5;
const VOTER_WIDTH_MAX = 5;
const LEGEND_WIDTH_MIN = 7;
const DELAY_WIDTH = 2.4;
/** In less room, a reason would be cut to a fragment. */
const WORDS_WIDTH_MIN = 6;
const HISTOGRAM_SCALE_MIN = 8;
const BAR_SHARE_MIN = 0.2;
/** Plain text is narrower than the bold text that is measured. */
const PLAIN_GAIN = 1.08;
const SUMMARY_TEXT_SHARE = 0.55;

const voters = (tally) => tally.options.flatMap((option) => option.cells);

export function tallyHeight(tally, width, pen) {
  if (!tally.options) return 0;
  const noteCount = tally.note ? wrapped(tally.note, pen.small, width).length : 0;
  const lineCount = 1 + tally.thresholds.length + noteCount;
  return tally.options.length * OPTION_HEIGHT * pen.size + lineCount * LINE_HEIGHT * pen.small + pen.small * 0.6;
}

export function leastTallyHeight(tally, width, pen) {
  if (!tally.options) return 0;
  return tallyHeight(tally, width, pen) - tally.options.length * (OPTION_HEIGHT * pen.size - OPTION_HEIGHT_MIN_PIXELS);
}

export function paintTally(tally, box, pen) {
  if (!tally.options) return [];
  const size = pen.small;
  const lineHeight = LINE_HEIGHT * size;
  const shortfall = Math.max(tallyHeight(tally, box.width, pen) - box.height, 0);
  const rowHeight = Math.max(OPTION_HEIGHT * pen.size - shortfall / tally.options.length, OPTION_HEIGHT_MIN_PIXELS);
  const gap = clamp(rowHeight / 7, 2, pen.size / 2.5);
  const labelWidth = Math.min(Math.max(...tally.options.map(({ text }) => measure(text || "", pen.size))) + pen.size * 0.6, box.width / 3);
  const left = box.x + labelWidth;
  const voterCount = Math.max(...tally.options.map(({ cells }) => cells.length), 1);
  const step = Math.min((box.width - labelWidth) / voterCount, VOTER_WIDTH_MAX * pen.size);
  const top = box.y + lineHeight + size * 0.3;
  const rows = tally.options.map((option, row) => {
    const y = top + row * rowHeight;
    const label = fitting([option.text || ""], pen.size, labelWidth - 3);
    return [
      pen.text(label, { x: box.x, y: y + (rowHeight - gap) / 2 }, { ink: option.ink, anchor: "start", isBold: true }),
      option.cells.map((cell, column) => paintCell(cell, { x: left + column * step, y, width: step - gap, height: rowHeight - gap }, pen)),
    ];
  });
  let y = top + tally.options.length * rowHeight - lineHeight / 2;
  const thresholds = tally.thresholds.map(({ text, ink, position }) => {
    y += lineHeight;
    const look = { size, ink, isBold: true };
    const x = left + position * step - gap / 2;
    if (!position || x - box.x < measure(text, size)) return pen.text(text, { x: box.x, y }, { ...look, anchor: "start" });
    const line = pen.line({ x, y: top - 3 }, { x, y: y + size / 2 }, ink, 2);
    return [line, pen.text(text, { x: x - size / 3, y }, { ...look, anchor: "end" })];
  });
  const note = (tally.note ? wrapped(tally.note, size, box.width) : []).map((line) =>
    pen.text(line, { x: box.x, y: (y += lineHeight) }, { size, ink: "text", anchor: "start" }));
  const titleWidth = measure(tally.title, size) + size * 1.5;
  const legend = pen.legend(voters(tally), { x: box.x + titleWidth, y: box.y, width: box.width - titleWidth });
  const title = pen.text(tally.title, { x: box.x, y: box.y + size * 0.7 }, { size, ink: "title", anchor: "start", isBold: true });
  const hasLegend = legend.height <= lineHeight * 1.1 && box.width - titleWidth >= LEGEND_WIDTH_MIN * size;
  return [title, hasLegend && legend.shapes, rows, thresholds, note];
}

/** The widths of a bar's steps, on one scale for all rows. A timer has the width of its word. */
function stepWidths(rows, room, size) {
  const timerWidth = measure("timer", size) + size * 0.6;
  const lengthOf = (step) => step.length ?? 1;
  const isTimed = rows.some(({ steps }) => steps.some((step) => "length" in step));
  const scales = rows.map(({ steps }) => {
    const delays = steps.filter((step) => step.shape === "filled");
    return Math.max(room - (steps.length - delays.length) * timerWidth, room / 3) / (sum(delays.map(lengthOf)) || 1);
  });
  const scale = Math.min(...scales, isTimed ? Infinity : DELAY_WIDTH * size);
  return ({ steps }) => {
    const widths = steps.map((step) => (step.shape === "filled" ? lengthOf(step) * scale : timerWidth));
    return widths.map((width) => width * Math.min(1, room / sum(widths)));
  };
}

function paintBar(row, widths, { x, y, height }, pen) {
  let end = x;
  const steps = row.steps.map((step, position) => {
    const place = { x: end, y: y - height / 2, width: Math.max(widths[position] - 2, 1), height };
    end += widths[position];
    const size = Math.min(pen.size, height * 0.8);
    const { text: number = "" } = step;
    const text = fitting(step.isCommit ? [`${number}▲`, "▲"] : [number], size, place.width).replace(/.*…/, "");
    return [pen.box(place, step), pen.text(text, { x: place.x + place.width / 2, y }, { size, ink: pen.inkOn(step), isBold: true })];
  });
  return [steps, pen.text(row.ending, { x: end + 2, y }, { ink: row.ink, anchor: "start", isBold: true })];
}

/** Bars on the scale of the highest in any row. A few requests must not look like many. */
function paintHistogram({ histogram, ink }, rows, { x, y, width, height }, pen) {
  const highest = Math.max(...rows.flatMap((row) => row.histogram ?? []), HISTOGRAM_SCALE_MIN);
  const step = Math.max(width, 0) / histogram.length;
  const base = y + height - 2;
  const bars = histogram.map((count, position) => {
    const length = Math.max((count / highest) * (height - 4), 2);
    const place = { x: x + position * step, y: base - length, width: step * 0.85, height: length };
    return count > 0 && shape("rect", { ...place, fill: pen.colour(ink) });
  });
  return [pen.line({ x, y: base }, { x: x + width, y: base }, "dim", 0.5), bars];
}

/** The title, with the remark and the key beside it. A remark that does not fit there gets a line of its own, if `spareHeight` allows. */
function resultsHeader({ title, remark, key, rows }, box, spareHeight, pen) {
  const size = pen.small;
  const lineHeight = LINE_HEIGHT * size;
  const y = box.y + size * 0.6;
  const shapes = [pen.text(title, { x: box.x, y }, { size, ink: "title", anchor: "start", isBold: true })];
  if (!rows.some((row) => row.steps || row.histogram)) return { shapes, height: lineHeight };
  const both = [remark, key].filter(Boolean).join(" · ");
  const beside = [both, remark, key].find((text) => text && measure(title + text, size) < box.width);
  shapes.push(pen.text(beside, { x: box.x + box.width, y }, { size, ink: "dim", anchor: "end" }));
  const hasSecondLine = remark && !beside?.includes(remark) && spareHeight >= 1.5 * lineHeight;
  if (hasSecondLine) shapes.push(pen.text(remark, { x: box.x, y: y + lineHeight }, { size, ink: "dim", anchor: "start" }));
  return { shapes, height: lineHeight * (hasSecondLine ? 2 : 1) };
}

/** Many requests: a line for each outcome, and its histogram where there is room. */
function paintSummary(results, box, pen) {
  const { rows } = results;
  const textWidth = Math.max(...rows.map((row) => measure(row.note, 1))) / PLAIN_GAIN;
  const hasBars = textWidth * pen.size <= box.width * SUMMARY_TEXT_SHARE;
  const spareHeight = box.height - rows.length * LINE_HEIGHT * pen.small;
  const header = resultsHeader({ ...results, key: hasBars ? results.key : "" }, box, spareHeight, pen);
  const height = Math.min((box.height - header.height) / rows.length, OPTION_HEIGHT * pen.size);
  const size = clamp(Math.min(height / LINE_HEIGHT, box.width / textWidth), TEXT_SIZE_MIN, pen.size * 1.15);
  const indent = (textWidth + 1) * size;
  return [header.shapes, rows.map((row, position) => {
    const y = box.y + header.height + position * height;
    const text = fitting([row.note], size, box.width * PLAIN_GAIN);
    return [
      pen.text(text, { x: box.x, y: y + height / 2 }, { size, ink: row.ink, anchor: "start" }),
      hasBars && row.histogram && paintHistogram(row, rows, { x: box.x + indent, y, width: box.width - indent, height }, pen),
    ];
  })];
}

export function paintResults(results, box, pen) {
  if (results.rows.some((row) => row.histogram)) return paintSummary(results, box, pen);
  const { size, small } = pen;
  const start = { anchor: "start" };
  const requests = results.rows.filter((row) => row.steps);
  const widest = (name) => Math.max(0, ...requests.map((row) => measure(row[name] || "", size)));
  const noteHeight = LINE_HEIGHT * small;
  const room = box.height - (results.rows.length - requests.length) * noteHeight;
  const header = resultsHeader(results, box, room - requests.length * size * 1.15, pen);
  const free = room - header.height;
  const rowHeight = clamp(free / (requests.length || 1), size * 1.15, size * 3.2);
  const isDouble = rowHeight >= size * DOUBLE_HEIGHT;
  const placeX = box.x + widest("label") + size * 0.6;
  const barX = placeX + widest("place") + size * 0.6;
  const right = box.x + box.width;
  const endingWidth = size * 1.4;
  const timeWidth = widest("time") > 0 ? widest("time") + size * 0.6 : 0;
  const outcomeWidth = Math.max(measure("recovered", size), widest("outcome"));
  const barRoom = Math.max(right - barX - endingWidth - timeWidth - outcomeWidth, box.width * BAR_SHARE_MIN);
  const barWidth = Math.min(box.width * (box.width < size * 40 ? 0.36 : 0.26), barRoom);
  const timeX = barX + barWidth + endingWidth;
  const outcomeX = timeX + timeWidth;
  const wordsX = outcomeX + outcomeWidth + size * 0.5;
  const widthsOf = stepWidths(requests, barWidth, size);
  let y = box.y + header.height;
  const rows = results.rows.map((row, position) => {
    const height = row.steps ? rowHeight : noteHeight;
    const line = y + height / 2;
    y += height;
    if (!row.steps) {
      const note = fitting([(row.note || "").trim()], small, box.width);
      return pen.text(note, { x: box.x, y: line }, { ...start, size: small, ink: row.ink });
    }
    const isBeside = right - wordsX >= size * 16;
    const hasWordsBelow = isDouble && !isBeside;
    const upper = hasWordsBelow ? line - size * 0.55 : line;
    const barHeight = Math.min(hasWordsBelow ? size * 1.2 : height - 3, size * 1.7);
    // The two tracks of one request belong together.
    const startsPair = position > 0 && row.label && results.rows[position + 1]?.label === row.label;
    return layer(
      {}, startsPair && pen.line({ x: box.x, y: y - height }, { x: right, y: y - height }, "dim", 0.75),
      pen.text(row.label, { x: box.x, y: upper }, { ...start, isBold: true }),
      pen.text(row.place, { x: placeX, y: upper }, { ...start, ink: "dim" }),
      paintBar(row, widthsOf(row), { x: barX, y: upper, height: barHeight }, pen), pen.text(row.time, { x: timeX, y: upper }, start),
      pen.text(row.outcome, { x: outcomeX, y: upper }, { ...start, ink: row.ink, isBold: true }),
      hasWordsBelow && resultWords(row, box.x, right, line + size * 0.65, false, pen),
      !hasWordsBelow && right - wordsX >= size * WORDS_WIDTH_MIN && resultWords(row, wordsX, right, line, isDouble, pen));
  });
  return [header.shapes, rows];
}

/** The counts and the reason. If they share a line, the reason matters more, because the bar has the counts too. */
function resultWords({ counts, reasons }, x, right, y, isDouble, pen) {
  const size = isDouble ? Math.max(pen.small, pen.size * 0.9) : pen.small;
  const room = (right - x) * PLAIN_GAIN;
  const write = (texts, offset, ink) => pen.text(fitting(texts, size, room), { x, y: y + offset * size }, { size, ink, anchor: "start" });
  if (isDouble) return [write(counts, -0.6, "text"), write(reasons, 0.6, "dim")];
  const both = reasons.flatMap((reason) => counts.map((count) => `${count}; ${reason}`));
  return write([...both, ...reasons, ...(reasons.length > 0 ? [] : counts)], 0, "text");
}
