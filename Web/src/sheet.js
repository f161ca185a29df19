// An explanation, a confirmation or a form, as HTML. Sources/Apps/WebScreen/HostedPartsEncoder.swift describes the data.
import { keepFocusOut, showButtons } from "./buttons.js";
import { create, element, focusScreen, setText } from "./dom.js";
import { createSpan } from "./spans.js";

/** A terminal indents with spaces, and marks the selected line with a triangle. */
const MARGIN = /^[\s\u25b8\u25b6\u25ba]+/;

const plainText = (spans) => spans.map(([text]) => text).join("");

/** The spans of a cell, without the padding that aligns it in a terminal. */
function contentsOf(spans) {
  const first = spans.findIndex(([text]) => text.replace(MARGIN, "") !== "");
  const last = spans.findLastIndex(([text]) => text.trim() !== "");
  if (first < 0) return [];
  const [[opening, ...look], ...rest] = spans.slice(first, last + 1);
  return [[opening.replace(MARGIN, ""), ...look], ...rest].map(createSpan);
}

export const isSheet = (dialog) => dialog?.kind === "beside" || dialog?.kind === "front";

export class Sheet {
  constructor(send) {
    this.pick = (name) => send("pick", name);
    this.isShown = false;
    /** The JSON of the lines that are shown. */
    this.lines = "";
    keepFocusOut(element("sheet"));
    for (const id of ["sheet-close", "sheet-backdrop"]) element(id).onclick = () => this.pick("beside");
  }

  /** `sheet` is null if there is none. */
  show(sheet) {
    const root = element("sheet");
    const hadFocus = root.contains(document.activeElement);
    const focusedName = document.activeElement.dataset.name;
    this.isShown = sheet !== null;
    root.hidden = !this.isShown;
    element("sheet-backdrop").hidden = sheet?.kind !== "front";
    document.body.classList.toggle("has-sheet", sheet?.kind === "beside");
    if (this.isShown) this.fill(sheet);
    if (!hadFocus) return;
    const same = [...root.querySelectorAll("button")].find((button) => button.dataset.name === focusedName);
    if (this.isShown && same) same.focus();
    else focusScreen();
  }

  fill({ title, lines, buttons, kind }) {
    const isNew = element("sheet-title").dataset.text !== title;
    element("sheet").classList.toggle("beside", kind === "beside");
    setText(element("sheet-title"), title);
    showButtons(element("sheet-buttons"), buttons, (_, name) => this.pick(name));
    if (this.lines !== JSON.stringify(lines)) element("sheet-lines").replaceChildren(...this.blocksOf(lines));
    this.lines = JSON.stringify(lines);
    if (isNew) element("sheet-lines").scrollTop = 0;
  }

  /** Rows that follow one another become a table. An empty line becomes the margin of the next block. */
  blocksOf(lines) {
    const blocks = [];
    let table = null;
    let followsGap = false;
    for (const line of lines) {
      if (line.kind !== "paragraph") {
        if (table === null) blocks.push(create("div", { className: "table" }, table = create("table")));
        table.append(this.rowOf(line));
        continue;
      }
      table = null;
      if (line.options.length > 0) {
        blocks.push(this.fieldOf(line));
        continue;
      }
      const text = plainText(line.cells[0]);
      if (text.trim() !== "") blocks.push(this.paragraphOf(line, { spaced: followsGap, indented: /^\s/.test(text) }));
      followsGap = text.trim() === "";
    }
    return blocks;
  }

  /** A row of a form. */
  fieldOf({ cells, options, isSelected }) {
    const buttons = options.map(([name, label, isChosen]) => {
      const button = create("button", { onclick: () => this.pick(name) }, label);
      button.dataset.name = name;
      button.setAttribute("aria-pressed", Boolean(isChosen));
      return button;
    });
    const title = plainText(cells[0]).replace(MARGIN, "").trim();
    const field = create("fieldset", {}, create("legend", {}, title), ...buttons);
    field.setAttribute("aria-current", isSelected);
    return field;
  }

  paragraphOf(line, classes) {
    const block = line.target ? this.buttonOf(line, line.cells[0]) : create("p", {}, ...contentsOf(line.cells[0]));
    for (const [name, isOn] of Object.entries(classes)) block.classList.toggle(name, isOn);
    return block;
  }

  buttonOf({ target, isSelected }, spans) {
    const button = create("button", {}, ...contentsOf(spans));
    button.dataset.name = target;
    button.setAttribute("aria-current", isSelected);
    button.onclick = (event) => {
      event.stopPropagation();
      this.pick(target);
    };
    return button;
  }

  /** A row that can be chosen takes a click anywhere, and has a button for the keyboard. */
  rowOf(line) {
    const cells = line.cells.map((spans, position) => {
      const contents = line.target && position === 0 ? [this.buttonOf(line, spans)] : contentsOf(spans);
      return create(line.kind === "header" ? "th" : "td", {}, ...contents);
    });
    const isHeading = cells.length === 1;
    if (isHeading) cells[0].colSpan = 100;
    const row = create("tr", { className: line.isSelected ? "selected" : "" }, ...cells);
    if (line.target) row.onclick = () => this.pick(line.target);
    return row;
  }
}
