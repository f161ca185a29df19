import { create, element } from "./dom.js";
import { chooseFiles, download, readFile } from "./files.js";
import { gradeSummary, gradeTable } from "./grade-table.js";
import { Grading } from "./grading.js";
import { removeMessage, showMessage } from "./messages.js";

function isSameFile(one, other) {
  return one.name === other.name && one.bytes.length === other.bytes.length && one.bytes.every((byte, at) => byte === other.bytes[at]);
}

/** The dialog that grades hand-ins. */
export class Grades {
  constructor(course, send) {
    this.course = course;
    this.send = send;
    this.dialog = element("grades-dialog");
    /** Each option's value is the names of its lessons, separated by spaces. */
    this.choice = element("grades-lessons");
    this.files = [];
    /** The files that the screen was last asked to open. It may find that they are hand-ins. */
    this.offered = [];
    this.grading = null;
    this.table = null;
    element("grade").addEventListener("click", () => {
      this.offered = [];
      send("homework", "open");
    });
    this.choice.onchange = () => this.grade();
    element("grades-add").onclick = chooseFiles;
    element("grades-download").onclick = () => download("grades.csv", this.table.csv);
    element("grades-clear").onclick = () => {
      this.files = [];
      this.grade();
    };
  }

  /** Performs the effect `grade` of Sources/Apps/WebScreen/PageEffect.swift. */
  async open(exercises, lesson, lessonFiles) {
    this.listExercises(exercises, this.dialog.open && lessonFiles.length === 0 ? "" : lesson);
    this.show();
    this.showProblems([]);
    this.showTable(null, "Reading…");
    const handIns = this.offered.filter(({ name }) => !lessonFiles.includes(name));
    const files = await Promise.all(handIns.map(readFile));
    this.files = this.files.concat(files.filter((file) => !this.files.some((known) => isSameFile(known, file))));
    this.grade();
  }

  show() {
    removeMessage("grades");
    if (!this.dialog.open) this.dialog.showModal();
  }

  showProblems(problems) {
    element("grades-problems").textContent = problems.join("\n");
    element("grades-problems").hidden = problems.length === 0;
  }

  /** Selects the open exercise, or its whole course. If none is open, the earlier choice stays. */
  listExercises(exercises, lesson) {
    const own = exercises.filter(({ isOwn }) => isOwn).map(({ name }) => name);
    const course = own.join(" ");
    const options = exercises.map(({ name, title }) => create("option", { value: name }, title));
    if (own.length > 1) options.unshift(create("option", { value: course }, "The whole course"));
    const wishes = [own.includes(lesson) ? course : lesson, this.choice.value, course];
    this.choice.replaceChildren(create("option", { value: "", disabled: true }, "Choose an exercise"), ...options);
    this.choice.value = wishes.find((wish) => options.some(({ value }) => value === wish)) || "";
  }

  async grade() {
    if (this.grading) this.grading.cancel();
    if (this.choice.value === "") return this.showTable(null, "Choose the exercise to grade, or drop its lesson file here.");
    if (this.files.length === 0) return this.showTable(null, "Add or drop the students' files, or a CSV table with a row for each.");
    this.showTable(null, "Grading…");
    const progress = element("grades-progress");
    progress.removeAttribute("value");
    progress.hidden = false;
    const showProgress = (value, max) => Object.assign(progress, { max, value });
    const grading = new Grading(this.course.request, this.choice.value.split(" "), this.files, showProgress);
    this.grading = grading;
    try {
      const table = await grading.table();
      this.showTable(table, gradeSummary(table));
    } catch (error) {
      if (!grading.isCancelled) this.showTable(null, `The exercise cannot be graded: ${error.message}`);
    }
  }

  showTable(table, status) {
    this.table = table;
    element("grades-status").textContent = status;
    element("grades-progress").hidden = true;
    element("grades-download").disabled = !table;
    element("grades-clear").disabled = this.files.length === 0;
    element("grades-table").replaceChildren(table ? gradeTable(table, (row, task) => this.replay(row, task)) : "");
  }

  replay(rowPosition, taskPosition) {
    const row = this.table.rows[rowPosition];
    const task = this.table.tasks[taskPosition];
    const mark = row.marks[taskPosition];
    const attempt = mark.token || this.grading.origins[rowPosition].bytes;
    this.dialog.close();
    this.send("homework", "replay", `${row.name}: ${task.name}`, mark.result === "other-start" ? 0 : task.start, attempt);
    showMessage("grades", `${row.name} ${mark.text}`, { choices: { "Back to the grades": () => this.show() } });
  }
}
