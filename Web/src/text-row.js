// One row of the screen as selectable text. Style and layout take most of a frame's time, so unchanged spans are left alone.
import { create } from "./dom.js";
import { isShape } from "./shapes.js";

/** Divides a row into the boxes that its text needs. A character outside ASCII may come from another font, so it gets a box of its own. */
function boxesOf(runs) {
  const boxes = [];
  for (const run of runs) {
    const className = run.isBold ? "bold" : "";
    const last = boxes[boxes.length - 1];
    if (run.isASCII && last && !last.className.startsWith("single") && !run.text.trim()) {
      // Spaces look the same in any style.
      last.text += run.text;
      last.columns += run.columns;
    } else if (run.isASCII) {
      boxes.push({ column: run.column, columns: run.columns, text: run.text, color: run.color, className });
    } else if (isShape(run.text)) {
      // The canvas shows these, so their text is there only to be copied.
      if (!last || last.color) boxes.push({ column: run.column, columns: 0, text: "", color: "", className: "" });
      boxes[boxes.length - 1].text += run.text.repeat(run.count);
      boxes[boxes.length - 1].columns += run.columns;
    } else {
      const columns = run.columns / run.count;
      for (let column = run.column; column < run.column + run.columns; column += columns) {
        boxes.push({ column, columns, text: run.text, color: run.color, className: `single ${className}`.trim() });
      }
    }
  }
  return boxes;
}

const isSame = (one, other) => one.text === other.text && one.color === other.color && one.className === other.className
  && one.columns === other.columns;

export class TextRow {
  constructor(cellWidth) {
    this.cellWidth = cellWidth;
    this.element = create("div");
    /** The boxes on the screen, each with its span. */
    this.boxes = [];
  }

  show(runs) {
    const boxes = boxesOf(runs);
    const old = this.boxes;
    // Walk both lists. Between two boxes that have stayed in their places, old spans are rewritten before any is added or removed.
    let [unused, position, start] = [0, 0, 0];
    const rewrite = (end, oldEnd) => {
      const next = oldEnd < old.length ? old[oldEnd].span : null;
      for (; start < end; start++) this.write(boxes[start], unused < oldEnd ? old[unused++] : this.add(next));
      for (; unused < oldEnd; unused++) old[unused].span.remove();
    };
    boxes.forEach((box, index) => {
      while (position < old.length && old[position].column < box.column) position++;
      if (position === old.length || old[position].column !== box.column || !isSame(old[position], box)) return;
      rewrite(index, position);
      box.span = old[position].span;
      [start, unused] = [index + 1, position + 1];
    });
    rewrite(boxes.length, old.length);
    this.boxes = boxes;
  }

  add(next) {
    return { span: this.element.insertBefore(create("span", {}, ""), next), color: "", className: "" };
  }

  write(box, before) {
    const span = (box.span = before.span);
    if (box.text !== before.text) span.firstChild.data = box.text;
    if (box.columns !== before.columns) span.style.width = `${box.columns * this.cellWidth}px`;
    if (box.color !== before.color) span.style.color = box.color;
    if (box.className !== before.className) span.className = box.className;
  }
}
