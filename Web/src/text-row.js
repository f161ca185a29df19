// One row of the screen as selectable text. Layout is slow, so unchanged spans are left alone.
import { create } from "./dom.js";
import { isShape } from "./shapes.js";

/** Divides a row into boxes. A character outside ASCII may come from another font, so it does not share a box with ASCII text. */
function boxesOf(runs) {
  const boxes = [];
  for (const { column, columns, text, count, isASCII } of runs) {
    const last = boxes[boxes.length - 1];
    const kind = isASCII ? "ascii" : isShape(text) ? "shapes" : "other";
    // Styles do not matter, because the text is transparent. Spaces can also follow shapes.
    if (last && last.kind !== "other" && (kind === last.kind || (isASCII && !text.trim()))) {
      last.text += text.repeat(count);
      last.columns += columns;
    } else {
      boxes.push({ column, columns, text: text.repeat(count), kind });
    }
  }
  return boxes;
}

const isSame = (one, other) => one.text === other.text && one.columns === other.columns;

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
    return { span: this.element.insertBefore(create("span", {}, ""), next) };
  }

  write(box, before) {
    const span = (box.span = before.span);
    if (box.text !== before.text) span.firstChild.data = box.text;
    if (box.kind !== before.kind) span.setAttribute("aria-hidden", box.kind === "shapes");
    if (box.columns !== before.columns) span.style.width = `${box.columns * this.cellWidth}px`;
  }
}
