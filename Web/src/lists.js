// The menus, the contents and the prompt for a name, as HTML. Sources/Apps/WebScreen/HostedPartsEncoder.swift describes the data.
import { keepFocusOut } from "./buttons.js";
import { create, element, focusScreen, setText } from "./dom.js";

/** The least distance of a menu from the window's edges, in CSS pixels. */
const MARGIN = 6;

const entriesOf = (dialog) => dialog.lines.map((line) => line.entry);

export class Lists {
  constructor(stage, send) {
    this.stage = stage;
    this.send = send;
    this.dialog = null;
    keepFocusOut(element("list"));
    /** Whether a pointer went down on the list or beside it, since it was shown. */
    this.isPressed = false;
    for (const id of ["list", "list-backdrop"]) element(id).onpointerdown = () => (this.isPressed = true);
    element("list-backdrop").onclick = (event) => this.pick("beside", event);
    element("list-close").onclick = (event) => this.pick("beside", event);
    element("search").oninput = ({ target }) => send("search", target.value);
    element("name-cancel").onclick = () => element("name-dialog").close("cancel");
    element("name-dialog").addEventListener("close", () => this.answerName());
  }

  /** A tap opens a menu when the finger lifts. Its click comes later, and must not choose from that menu or close it. */
  pick(name, event) {
    const isFromPointer = event.detail > 0;
    if (this.isPressed || !isFromPointer) this.send("pick", name);
    this.isPressed = false;
  }

  /** `dialog` is null if there is none. */
  show(dialog) {
    const before = this.dialog;
    this.dialog = dialog;
    const isName = dialog !== null && dialog.kind === "name";
    if (isName && !element("name-dialog").open) this.askName(dialog);
    if (!isName && element("name-dialog").open) element("name-dialog").close();
    const isContents = dialog?.kind === "contents";
    if (!isContents && document.activeElement === element("search")) focusScreen();
    element("search").hidden = !isContents;
    element("list").hidden = element("list-backdrop").hidden = dialog === null || isName;
    if (element("list").hidden) return;
    // Enter must go to the list, and not to the button that opened it.
    if (before === null && document.activeElement.matches("button, a")) focusScreen();
    element("list").dataset.kind = element("list-backdrop").dataset.kind = dialog.kind;
    // In a terminal, the title has the search after a slash.
    setText(element("list-title"), isContents ? dialog.title.split(" /")[0] : dialog.title);
    // Rows that are replaced under a finger would not get its click.
    if (!before || JSON.stringify(entriesOf(before)) !== JSON.stringify(entriesOf(dialog))) this.showRows(entriesOf(dialog));
    this.place(dialog);
    this.select(dialog.lines.findIndex((line) => line.isSelected));
  }

  /** Keys can change the search too. `isLatest` is whether the screen has had all that was typed. */
  showSearch(text, isLatest) {
    const field = element("search");
    if (isLatest && field.value.trim() !== text.trim()) field.value = text;
  }

  showRows(rows) {
    const buttons = rows.map(({ label, note, summary, isHeading, isDone }, position) => {
      const text = create("span", { className: "label", dir: "auto" }, label);
      const addsToLabel = summary && summary !== label;
      const details = [note && create("small", {}, note), addsToLabel && create("i", { dir: "auto" }, summary)];
      const parts = [isDone && create("b", {}, "✓ "), text, ...details];
      const button = create("button", { className: isHeading ? "heading" : "", tabIndex: -1 }, ...parts.filter(Boolean));
      button.onclick = (event) => this.pick(`choice ${position}`, event);
      return button;
    });
    element("list-rows").replaceChildren(...(buttons.length > 0 ? buttons : [create("p", { className: "quiet" }, "Nothing matches.")]));
  }

  select(selected) {
    const list = element("list-rows");
    [...list.children].forEach((row, position) => row.setAttribute("aria-current", position === selected));
    const row = list.children[selected];
    if (!row) return;
    // Unlike scrollIntoView, this does not scroll the page around a frame. The row above gives the selected one its context.
    const top = (row.previousSibling || row).offsetTop;
    list.scrollTop = Math.min(top, Math.max(list.scrollTop, row.offsetTop + row.offsetHeight - list.clientHeight));
  }

  /** Puts a menu beside what it belongs to, and anything else in the middle of the window. */
  place(dialog) {
    const list = element("list");
    const subject = this.subjectBox(dialog);
    list.classList.toggle("beside", subject !== null);
    list.style.left = list.style.top = "";
    if (subject === null) return;
    const { width, height } = list.getBoundingClientRect();
    const fitsRight = subject.right + width + 2 * MARGIN <= innerWidth;
    const left = fitsRight ? subject.right + MARGIN : subject.left - width - MARGIN;
    const top = fitsRight || left >= MARGIN ? subject.top : subject.bottom + MARGIN;
    list.style.left = `${Math.max(MARGIN, left)}px`;
    list.style.top = `${Math.max(MARGIN, Math.min(top, innerHeight - height - MARGIN))}px`;
  }

  subjectBox({ subject, anchor }) {
    const painted = [...element("scene").querySelectorAll(".cluster [data-target]")].findLast((node) => node.dataset.target === subject);
    if (painted) return painted.getBoundingClientRect();
    const { x, y, width, height } = this.stage.boxOf(anchor);
    const grid = element("grid").getBoundingClientRect();
    return width > 0 ? new DOMRect(grid.left + x, grid.top + y, width, height) : null;
  }

  askName({ text, suggestion }) {
    element("name-field").value = text || suggestion;
    element("name-dialog").returnValue = "cancel";
    element("name-dialog").showModal();
    element("name-field").select();
  }

  answerName() {
    if (this.dialog === null || this.dialog.kind !== "name") return;
    const isSaved = element("name-dialog").returnValue === "save";
    if (!isSaved) return this.send("key", "Escape");
    for (let count = [...this.dialog.text].length; count > 0; count--) this.send("key", "Backspace");
    this.send("type", element("name-field").value);
    return this.send("key", "Enter");
  }
}
