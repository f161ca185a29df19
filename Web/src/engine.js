import { takeWorker } from "./workers.js";

/** How long a request may take before the user is offered a way to stop it. */
const SLOW_MILLISECONDS = 2000;
/** How late a wake-up may be and still count in full. After a longer pause, playback continues where it was. */
const LATE_MILLISECONDS = 250;

/** Sends requests to the worker one at a time, and wakes the screen when it asks. No timer runs while the screen is idle. */
export class Engine {
  /** `listener` has the methods onResponse(response), onBusy(isBusy), onSlow() and onFailure(reason, hasLoaded). */
  constructor(listener) {
    this.listener = listener;
    this.worker = null;
    this.queue = [];
    document.addEventListener("visibilitychange", () => {
      if (this.worker && !this.current) this.sendNext();
    });
  }

  start() {
    this.stop();
    this.queue = [];
    this.current = null;
    this.wake = null;
    this.hasLoaded = false;
    this.sentAt = performance.now();
    const { worker, failure } = takeWorker();
    this.worker = worker;
    worker.onmessage = ({ data }) => this.receive(data);
    failure.then((reason) => {
      if (this.worker === worker) this.receive({ failure: reason, hasLoaded: false });
    });
  }

  stop() {
    clearTimeout(this.timer);
    if (!this.worker) return;
    this.worker.onmessage = null;
    this.worker.terminate();
    this.worker = null;
  }

  send(verb, ...values) {
    this.enqueue({ verb, values });
  }

  /** Sends a request that makes an earlier one of the same `kind` pointless, if that is still last in the queue. */
  sendLatest(kind, verb, ...values) {
    if (this.queue.length > 0 && this.queue[this.queue.length - 1].kind === kind) this.queue.pop();
    this.enqueue({ kind, verb, values });
  }

  enqueue(request) {
    if (!this.worker) return;
    this.queue.push(request);
    // The screen's own wake-ups don't count as being busy, or an animation on a slow machine would never leave that state.
    if (request.verb !== "wait") this.listener.onBusy(true);
    if (!this.current) this.sendNext();
  }

  sendNext() {
    clearTimeout(this.timer);
    this.current = this.queue.shift();
    const elapsed = Math.floor(performance.now() - this.sentAt);
    if (!this.current) {
      this.listener.onBusy(false);
      if (this.wake !== null && !document.hidden) this.timer = setTimeout(() => this.send("wait"), this.wake - elapsed);
      return;
    }
    this.sentAt += elapsed;
    this.worker.postMessage([this.current.verb, this.wake === null ? 0 : Math.min(elapsed, this.wake + LATE_MILLISECONDS),
      ...this.current.values]);
    // The first request also waits for the module to load.
    if (this.hasLoaded) this.timer = setTimeout(() => this.listener.onSlow(), SLOW_MILLISECONDS);
  }

  receive({ response, failure, hasLoaded }) {
    if (failure) {
      this.stop();
      this.listener.onFailure(failure, hasLoaded);
      return;
    }
    const members = JSON.parse(response);
    this.wake = members.wake;
    this.hasLoaded = true;
    try {
      this.listener.onResponse(members);
    } finally {
      this.sendNext();
    }
  }
}
