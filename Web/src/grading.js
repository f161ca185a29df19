import { Checker, Interruption } from "./checker.js";

/** One pass over a class's hand-ins. */
export class Grading {
  /** Each of the `files` has a name and bytes. `onProgress` is called with the number of graded hand-ins, and their total. */
  constructor(courseRequest, lessons, files, onProgress) {
    Object.assign(this, { courseRequest, lessons, files, onProgress });
    this.checker = new Checker();
    this.isCancelled = false;
    /** The file that each hand-in came from. */
    this.origins = [];
    /** Why a file or a hand-in stopped the module. The keys are files, and positions of hand-ins. */
    this.failures = new Map();
    this.current = null;
  }

  cancel() {
    this.isCancelled = true;
    this.checker.stop();
  }

  /** Resolves to the table. If a hand-in stops the module, grading starts again with that one marked as unusable. */
  async table() {
    try {
      return await this.gradeAll();
    } catch (error) {
      const hasCulprit = error instanceof Interruption && this.current !== null && !this.failures.has(this.current);
      if (this.isCancelled || !hasCulprit) throw error;
      this.failures.set(this.current, error.message);
      return await this.table();
    } finally {
      this.checker.stop();
    }
  }

  async gradeAll() {
    const { checker, failures } = this;
    this.current = null;
    this.origins = [];
    await checker.ask(...this.courseRequest);
    await checker.ask("homework", "begin", ...this.lessons);
    for (const file of this.files) {
      this.current = file;
      const count = await checker.ask("homework", "read", file.name, failures.has(file) ? "" : file.bytes);
      for (let row = 0; row < count; row++) this.origins.push(file);
    }
    for (const [position, file] of this.origins.entries()) {
      this.current = position;
      this.onProgress(position, this.origins.length);
      await checker.ask("homework", "grade", file.problem || failures.get(file) || failures.get(position) || "");
    }
    this.current = null;
    return checker.ask("homework", "table");
  }
}
