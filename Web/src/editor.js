import { Checker } from "./checker.js";
import { create, element } from "./dom.js";
import { download } from "./files.js";
import { lastingStorage } from "./storage.js";

const PAUSE_MILLISECONDS = 250;
/** The file name in the module's messages about the draft. */
const DRAFT = "draft";

const isDraft = (value) => Boolean(value) && typeof value.name === "string" && typeof value.text === "string";

function previewPage({ title, lines }, position) {
  const paragraphs = lines.map((line) => create(line.startsWith("> ") || line.includes("\n") ? "pre" : "p", {}, line));
  return create("section", {}, create("h3", {}, `${position + 1}. ${title}`), ...paragraphs);
}

/** The dialog in which a teacher writes a lesson. */
export class Editor {
  constructor(course, send) {
    this.course = course;
    this.send = send;
    this.dialog = element("editor-dialog");
    this.name = element("editor-name");
    this.text = element("editor-text");
    this.checker = new Checker();
    /** Counts the edits, so that the result of an outdated check is dropped. */
    this.revision = 0;
    /** The text when the dialog was opened. */
    this.earlierText = "";
    this.loadDraft();
    addEventListener("storage", ({ key }) => {
      if (key === lastingStorage.fullKey("draft")) this.loadDraft();
    });
    element("write-lesson").addEventListener("click", () => this.open());
    this.name.oninput = () => this.storeDraft();
    this.text.oninput = () => {
      this.storeDraft();
      this.checkSoon();
    };
    this.text.onscroll = () => (element("editor-lines").scrollTop = this.text.scrollTop);
    element("editor-example").onclick = () => this.replace(this.name.defaultValue, this.text.defaultValue);
    element("editor-download").onclick = () => download(this.file, this.text.value);
    this.dialog.addEventListener("close", () => this.finish(this.dialog.returnValue));
  }

  get file() {
    return `${this.name.value.trim().replace(/\.lesson$/i, "") || this.name.defaultValue}.lesson`;
  }

  open() {
    this.earlierText = this.text.value;
    this.dialog.returnValue = "";
    this.dialog.showModal();
    this.checkSoon();
  }

  finish(choice) {
    this.revision++;
    clearTimeout(this.timer);
    this.checker.stop();
    // Otherwise the course would keep the version that was tried last.
    const isOutdated = this.text.value !== this.earlierText && this.course.files.some(({ file }) => file === this.file);
    if (choice === "try") this.send("open", this.file, this.text.value);
    else if (choice === "course" || isOutdated) this.send("add", this.file, this.text.value);
    if (choice === "course") this.course.open();
  }

  loadDraft() {
    const draft = lastingStorage.read("draft");
    if (!isDraft(draft)) return;
    this.name.value = draft.name;
    this.text.value = draft.text;
    if (this.dialog.open) this.checkSoon();
  }

  storeDraft() {
    element("editor-unkept").hidden = lastingStorage.write("draft", { name: this.name.value, text: this.text.value });
  }

  /** Edits a file that was dropped on the dialog. */
  async receive(name, bytes) {
    try {
      this.replace(name.replace(/(\.lesson)?(\.txt)?$/i, ""), await this.checker.ask("homework", "decode", name, bytes));
    } catch (error) {
      element("editor-problems").replaceChildren(this.problem(error.message, ""));
    }
  }

  replace(name, text) {
    const losesWork = ![text, this.text.defaultValue, ""].includes(this.text.value);
    if (losesWork && !confirm("Replace your draft? To keep it, cancel and download it first.")) return;
    this.name.value = name;
    this.text.value = text;
    this.storeDraft();
    this.checkSoon();
  }

  checkSoon() {
    element("editor-lines").textContent = this.text.value.split("\n").map((_, position) => position + 1).join("\n");
    element("editor-status").textContent = "Checking…";
    this.revision++;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.check(), PAUSE_MILLISECONDS);
  }

  async check() {
    const { revision, checker } = this;
    if (checker.waiting.length > 0) checker.stop();
    const failure = ({ message }) => ({ error: `The lesson cannot be checked: ${message}.` });
    const result = await checker.ask("homework", "preview", DRAFT, this.text.value).catch(failure);
    if (revision === this.revision) this.showResult(result);
  }

  showResult({ error, title, warnings, pages }) {
    const problems = error ? [this.problem(error, "")] : warnings.map((warning) => this.problem(warning, "warning: "));
    element("editor-problems").replaceChildren(...problems);
    element("editor-status").textContent = error ? "The lesson has an error." : "The lesson runs, and its claims hold.";
    for (const id of ["editor-try", "editor-course"]) element(id).disabled = Boolean(error);
    element("editor-preview").classList.toggle("outdated", Boolean(error));
    if (!error) element("editor-preview").replaceChildren(create("h2", {}, title), ...pages.map(previewPage));
  }

  problem(message, prefix) {
    const match = message.match(new RegExp(`^${DRAFT}:(\\d+): (.*)`, "s"));
    if (!match) return create("p", { className: "problem" }, message);
    const link = create("button", { onclick: () => this.selectLine(Number(match[1])) }, `Line ${match[1]}`);
    return create("p", { className: "problem" }, link, ` ${prefix}${match[2]}`);
  }

  selectLine(number) {
    const lines = this.text.value.split("\n").slice(0, number);
    const end = lines.join("\n").length;
    this.text.focus();
    this.text.setSelectionRange(end - lines[lines.length - 1].length, end);
    this.text.scrollTop = number * parseFloat(getComputedStyle(this.text).lineHeight) - this.text.clientHeight / 2;
  }
}
