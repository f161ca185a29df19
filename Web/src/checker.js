import { Engine } from "./engine.js";

/** How much longer a request may take once the engine has called it slow. */
const PATIENCE_MILLISECONDS = 20000;

/** The module crashed, took too long or was stopped, and has lost its state. */
export class Interruption extends Error {}

/** Runs hand-ins and drafts in a separate instance of the module, so that a bad one cannot stop the screen. */
export class Checker {
  constructor() {
    this.engine = new Engine(this);
    /** How to settle the promise of each unanswered request, in order. */
    this.waiting = [];
  }

  /** Resolves to the request's answer. Sources/Apps/WebScreen/WebScreen+Homework.swift describes the requests. */
  ask(...request) {
    if (!this.engine.worker) this.engine.start();
    return new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject });
      this.engine.send(...request);
    });
  }

  stop(reason = "it was cancelled") {
    clearTimeout(this.timer);
    this.engine.stop();
    for (const { reject } of this.waiting.splice(0)) reject(new Interruption(reason));
  }

  onResponse({ effects }) {
    clearTimeout(this.timer);
    if (this.engine.current.verb === "wait") return;
    const { resolve, reject } = this.waiting.shift();
    const { problem, answer = "null" } = Object.fromEntries(effects);
    if (problem) reject(new Error(problem));
    else resolve(JSON.parse(answer));
  }

  onBusy() {}

  onSlow() {
    this.timer = setTimeout(() => this.stop("it takes too long to run in a browser"), PATIENCE_MILLISECONDS);
  }

  onFailure() {
    this.stop("running it exhausted the page's memory or hit a bug");
  }
}
