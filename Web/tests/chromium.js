// Starts a headless Chromium, and speaks the DevTools protocol to it over a pipe.
import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Emits each event of the protocol under the ID of its session. */
export class Chromium extends EventEmitter {
  constructor() {
    super();
    /** Holds the browser's profile, and the files that tests write or download. */
    this.folder = mkdtempSync(join(tmpdir(), "fastraft-web-"));
    this.calls = new Map();
    this.lastID = 0;
    this.failure = null;
    // Without a UTF-8 locale, as in most containers, Chromium replaces a download's name unless it is ASCII.
    const env = { ...process.env, LC_ALL: "C.UTF-8" };
    this.process = spawn(process.env.FASTRAFT_BROWSER || "chromium", [
      "--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run", "--disable-background-networking",
      "--disable-component-update", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
      "--remote-debugging-pipe", `--user-data-dir=${join(this.folder, "profile")}`,
    ], { env, stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"] });
    this.process.on("error", (error) => this.fail(`Chromium did not start; install it, or set FASTRAFT_BROWSER (${error.message})`));
    this.process.on("exit", () => this.fail("Chromium has exited"));
    this.process.stdio[3].on("error", () => this.fail("Chromium has closed its pipe"));
    let rest = "";
    this.process.stdio[4].setEncoding("utf8").on("data", (text) => {
      const messages = (rest + text).split("\0");
      rest = messages.pop();
      for (const message of messages) this.receive(JSON.parse(message));
    });
  }

  fail(reason) {
    this.failure = this.failure || new Error(reason);
    for (const { reject } of this.calls.values()) reject(this.failure);
    this.calls.clear();
  }

  receive({ id, result, error, method, params, sessionId }) {
    if (id === undefined) {
      this.emit(sessionId || "browser", method, params);
      return;
    }
    const call = this.calls.get(id);
    this.calls.delete(id);
    if (error) call.reject(new Error(`${call.method}: ${error.message}`));
    else call.resolve(result);
  }

  call(method, params = {}, sessionId = undefined) {
    if (this.failure) return Promise.reject(this.failure);
    const id = ++this.lastID;
    this.process.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    return new Promise((resolve, reject) => this.calls.set(id, { method, resolve, reject }));
  }

  async close() {
    if (!this.failure) await Promise.all([once(this.process, "exit"), this.call("Browser.close").catch(() => {})]);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 10 });
  }
}
