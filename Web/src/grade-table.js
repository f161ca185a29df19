// Draws the table of Sources/Apps/WebScreen/PageGrading.swift.
import { create } from "./dom.js";

const LABELS = {
  "solved": "✓ Solved",
  "goal-missed": "✗ Goal missed",
  "forbidden": "✗ Forbidden move",
  "other-start": "✗ Different start",
  "unusable": "? Unusable",
};

const detail = (text) => create("small", { className: "quiet" }, text);
const heading = (scope, ...children) => create("th", { scope }, ...children);

function markCell(mark, replay) {
  if (!mark) return create("td", { className: "quiet" }, "No attempt");
  const properties = { className: `mark ${mark.result}`, title: mark.text };
  if (mark.result === "unusable") return create("td", {}, create("span", properties, LABELS.unusable));
  return create("td", {}, create("button", { ...properties, onclick: replay }, LABELS[mark.result]));
}

function studentRow(row, replay) {
  const name = heading("row", create("bdi", {}, row.name));
  if (row.source !== row.name) name.append(detail(row.source));
  const marks = row.marks.map((mark, task) => markCell(mark, () => replay(task)));
  const total = create("td", {}, `${row.solvedCount} of ${marks.length}`);
  const notes = row.identical ? [...row.notes, `same moves as ${row.identical}`] : row.notes;
  return create("tr", {}, name, ...marks, total, create("td", {}, ...notes.map(detail)));
}

/** `replay` is called with the positions of a row and a task. */
export function gradeTable({ tasks, rows }, replay) {
  const titles = tasks.map(({ name, page }) => heading("col", name, detail(`page ${page}`)));
  const head = create("tr", {}, heading("col", "Student"), ...titles, heading("col", "Solved"), heading("col", "Notes"));
  const body = create("tbody");
  rows.forEach((row, position) => body.append(studentRow(row, (task) => replay(position, task))));
  return create("table", {}, create("thead", {}, head), body);
}

export function gradeSummary({ tasks, rows, nameSources }) {
  const completeCount = rows.filter((row) => row.solvedCount === tasks.length).length;
  const unusableCount = rows.filter((row) => row.marks.some((mark) => mark && mark.result === "unusable")).length;
  const parts = [`${rows.length} ${rows.length === 1 ? "hand-in" : "hand-ins"}: ${completeCount} solved every task.`];
  if (unusableCount > 0) parts.push(`${unusableCount} could not be read in full.`);
  parts.push("Click a mark to replay the attempt.");
  if (rows.some((row) => row.identical)) parts.push("Some have the same moves, as short solutions often do.");
  parts.push(...nameSources.map((source) => `${source}.`));
  return parts.join(" ");
}
