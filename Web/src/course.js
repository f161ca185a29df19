import { linkTo } from "./address.js";
import { Checker } from "./checker.js";
import { create, element } from "./dom.js";
import { chooseFiles, download } from "./files.js";
import { original } from "./original.js";
import { tabStorage } from "./storage.js";

const isSame = (one, other) => one.kind === other.kind && one.name === other.name;
const isFile = (value) => Boolean(value) && ["kind", "name", "file", "summary", "text"].every((name) => typeof value[name] === "string");

function withoutSolutions(files) {
  const checker = new Checker();
  const studentCopy = async (item) => ({ ...item, text: await checker.ask("homework", "studentCopy", item.file, item.text) });
  return Promise.all(files.map((item) => (item.kind === "lesson" ? studentCopy(item) : item))).finally(() => checker.stop());
}

/** The user's own lessons and scenarios, and the dialog that bundles them into a copy of the page. */
export class Course {
  constructor(send) {
    this.send = send;
    this.bundled = JSON.parse(element("course").textContent);
    this.files = [...this.bundled.files];
    /** The files that were opened in this tab. Only these are stored, so that a reload picks up a teacher's changes to the others. */
    this.opened = [];
    const stored = tabStorage.read("files");
    if (Array.isArray(stored)) stored.filter(isFile).forEach((file) => this.add(file));
    this.dialog = element("course-dialog");
    element("course-title").value = this.bundled.title;
    Object.assign(element("course-name"), { textContent: this.bundled.title, hidden: this.bundled.title === "" });
    element("course-add").onclick = chooseFiles;
    element("course-download").onclick = () => this.downloadPage();
    element("make-course").addEventListener("click", () => this.open());
  }

  open() {
    this.showProblems([]);
    this.showList();
    this.dialog.showModal();
  }

  /** The request that gives the module all the files. */
  get request() {
    return ["course", ...this.files.flatMap(({ file, text }) => [file, text])];
  }

  /** Records a file that the module has checked and added. */
  add(file) {
    const position = this.files.findIndex((other) => isSame(other, file));
    this.files[position < 0 ? this.files.length : position] = file;
    this.opened.push(file);
    this.store();
    this.showList();
  }

  store() {
    this.opened = this.files.filter((file) => this.opened.includes(file));
    tabStorage.write("files", this.opened);
  }

  /** Moves a file one place up, or removes it. */
  edit(position, isRemoved) {
    const [file] = this.files.splice(position, 1);
    if (!isRemoved) this.files.splice(position - 1, 0, file);
    this.store();
    this.showList();
    this.send(...this.request);
    element("course-add").focus();
  }

  showList() {
    element("course-empty").hidden = this.files.length > 0;
    element("course-download").disabled = this.files.length === 0;
    element("course-files").replaceChildren(...this.files.map(({ kind, name, summary }, position) => create(
      "li", {},
      create("div", {}, create("code", {}, linkTo(kind, name)), create("div", { className: "quiet" }, summary)),
      create("button", { disabled: position === 0, title: `Move ${name} up`, onclick: () => this.edit(position, false) }, "Up"),
      create("button", { title: `Remove ${name}`, onclick: () => this.edit(position, true) }, "Remove"))));
  }

  showProblems(problems) {
    element("course-problems").textContent = problems.join("\n");
    element("course-problems").hidden = problems.length === 0;
  }

  async downloadPage() {
    try {
      const files = element("course-solutions").checked ? this.files : await withoutSolutions(this.files);
      download("fastraft-course.html", this.page(element("course-title").value.trim(), files));
    } catch (error) {
      this.showProblems([error.message]);
    }
  }

  page(title, files) {
    const copy = original.cloneNode(true);
    copy.querySelector("body").append(element("module").cloneNode(true));
    // Escape every <, so that no text can end the script element.
    copy.querySelector("#course").textContent = JSON.stringify({ title, files }).replace(/</g, "\\u003c");
    copy.querySelector("title").textContent = title || "fastraft";
    return `<!DOCTYPE html>\n${copy.outerHTML}\n`;
  }
}
