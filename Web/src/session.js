import { showMessage } from "./messages.js";
import { lastingStorage, tabStorage } from "./storage.js";

const SAVE_MILLISECONDS = 300;
/** The largest trace that is stored for a reload. Browsers allow about 5 MB in all. */
const TRACE_BYTES_MAX = 1 << 20;

/** Names the fields of Sources/Apps/WebScreen/Place.swift. */
export function describePlace([kind, name, title, , , lessonStop, hasWork]) {
  return { kind, name, title, pageNumber: lessonStop + 1, hasUnsaved: hasWork > 0 };
}

const isState = (value) => Boolean(value) && typeof value.work === "string" && Array.isArray(value.place);

/** Keeps the last state: in memory for a trap, in the tab's storage for a reload, and in lasting storage while it is unsaved. */
export class Session {
  constructor() {
    this.work = "";
    /** The work and the place of the last frame. */
    this.state = null;
    /** The names and contents of the open trace's files. */
    this.trace = [];
    this.timer = null;
    this.isKept = true;
    this.hasWarned = false;
    this.hasLastingCopy = false;
    addEventListener("pagehide", () => this.save());
    document.addEventListener("visibilitychange", () => this.save());
    addEventListener("beforeunload", (event) => {
      this.save();
      if (!this.isKept && describePlace(this.state.place).hasUnsaved) event.preventDefault();
    });
  }

  /** The state before this tab was reloaded, or null. */
  reloaded() {
    const state = tabStorage.read("state");
    if (!isState(state) || state.hash !== location.hash) return null;
    const trace = tabStorage.read("trace");
    this.trace = Array.isArray(trace) ? trace : [];
    this.hasLastingCopy = describePlace(state.place).hasUnsaved;
    return state;
  }

  /** The unsaved work of an earlier visit, or null. */
  leftOver() {
    const state = lastingStorage.read("unsaved");
    return isState(state) ? state : null;
  }

  discardLeftOver() {
    lastingStorage.write("unsaved", null);
  }

  /** The requests that return to a state. */
  requestsFor({ work, place }) {
    const hasTrace = describePlace(place).kind === "trace" && this.trace.length > 0;
    return [...(hasTrace ? [["open", ...this.trace]] : []), ["restore", work, ...place]];
  }

  /** `fields` are the names and contents of the trace's files. */
  keepTrace(fields) {
    this.trace = fields;
    const isSmall = fields.reduce((sum, field) => sum + field.length, 0) <= TRACE_BYTES_MAX;
    tabStorage.write("trace", null);
    if (isSmall) tabStorage.write("trace", fields.map((field) => (typeof field === "string" ? field : new TextDecoder().decode(field))));
  }

  follow(place) {
    const { state, work } = this;
    const { hash } = location;
    if (state && state.work === work && state.hash === hash && String(state.place) === String(place)) return;
    this.state = { work, place, hash };
    if (this.timer === null) this.timer = setTimeout(() => this.save(), SAVE_MILLISECONDS);
  }

  save() {
    if (this.timer === null) return;
    clearTimeout(this.timer);
    this.timer = null;
    const { hasUnsaved } = describePlace(this.state.place);
    this.isKept = tabStorage.write("state", this.state);
    // Leave another tab's unsaved work alone, unless this tab has some too.
    if (hasUnsaved || this.hasLastingCopy) lastingStorage.write("unsaved", hasUnsaved ? this.state : null);
    this.hasLastingCopy = hasUnsaved;
    if (this.isKept || this.hasWarned || !hasUnsaved) return;
    this.hasWarned = true;
    showMessage("storage", "This browser's storage is blocked or full, so a reload would lose your changes. Use Save to keep them.");
  }
}
