// A short test of the built page, for any browser that has a WebDriver server.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { PAGE, until } from "./tab.js";

/** WebDriver's codes for keys. */
const ENTER = "\ue007";
const PAGE_DOWN = "\ue00f";

async function listen(handle) {
  const server = createServer(handle).listen(0, "127.0.0.1");
  await once(server, "listening");
  return server;
}

async function freePort() {
  const server = await listen();
  const { port } = server.address();
  await new Promise((done) => server.close(done));
  return port;
}

/** A browser window, driven through the WebDriver protocol. */
class Browser {
  async start({ program, portArguments, advice, environment = {}, capabilities = {} }) {
    const port = await freePort();
    this.address = `http://127.0.0.1:${port}`;
    this.driver = spawn(program, portArguments(port), { stdio: "ignore", env: { ...process.env, ...environment } });
    await once(this.driver, "spawn").catch(() => assert.fail(`${program} did not start; ${advice}`));
    await until(() => this.call("GET", "/status").catch(() => false));
    const { sessionId } = await this.call("POST", "/session", { capabilities });
    this.address += `/session/${sessionId}`;
  }

  async stop() {
    await this.call("DELETE", "").catch(() => {});
    this.driver?.kill();
  }

  async call(method, path, body) {
    const response = await fetch(this.address + path, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    assert.ok(response.ok, `${path}: ${JSON.stringify(value)}`);
    return value;
  }

  run(code, ...args) {
    return this.call("POST", "/execute/sync", { script: `return (${code})(...arguments)`, args });
  }

  shows(selector, pattern) {
    const text = () => this.run((query) => document.querySelector(query).textContent, selector);
    return until(async () => pattern.test(await text()), async () => `${pattern} in "${await text()}"`);
  }

  async click(selector) {
    const found = await this.call("POST", "/element", { using: "css selector", value: selector });
    await this.call("POST", `/element/${Object.values(found)[0]}/click`, {});
  }

  press(keys) {
    const actions = [...keys].flatMap((value) => [{ type: "keyDown", value }, { type: "keyUp", value }]);
    return this.call("POST", "/actions", { actions: [{ type: "key", id: "keyboard", actions }] });
  }
}

function countColors() {
  const canvas = document.getElementById("shapes");
  return new Set(new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer)).size;
}

async function readLesson(browser) {
  await browser.shows("#page-number", /^1 of/);
  await browser.shows("#scene", /S3/);
  assert.ok(await browser.run(() => document.querySelector("#scene circle").getBoundingClientRect().width) > 30);
  await browser.click("#card-buttons .primary");
  await browser.shows("#page-number", /^2 of/);
  await browser.call("POST", "/refresh", {});
  await browser.shows("#page-number", /^2 of/);
  await browser.run(() => history.back());
  await browser.shows("#page-number", /^1 of/);
  await browser.press(PAGE_DOWN);
  await browser.shows("#page-number", /^2 of/);
  const folder = process.env.FASTRAFT_SCREENSHOTS;
  if (folder) writeFileSync(join(folder, "webkit.png"), await browser.call("GET", "/screenshot"), "base64");
}

async function proposeInNewCluster(browser) {
  for (const selector of ["#menu", "#new-cluster"]) await browser.click(selector);
  await browser.shows("#sheet", /New cluster/);
  await browser.press(`3${ENTER}`);
  await browser.shows("#controls", /Crash leader/);
  await browser.click("#view");
  await browser.shows("#text", /S1 LEAD/);
  await browser.press("p");
  await browser.shows("#text", /propose at S2/);
  await browser.press(`milk${ENTER}`);
  await browser.shows("#text", /:propose 2 milk/);
  assert.ok(await browser.run(countColors) > 10);
}

/** Reads a lesson, reloads, goes back and types a proposal, in the browser that `driver` describes. */
export async function tryPage(driver) {
  const page = readFileSync(PAGE);
  const server = await listen((_, response) => response.setHeader("Content-Type", "text/html").end(page));
  const browser = new Browser();
  try {
    await browser.start(driver);
    await browser.call("POST", "/url", { url: `http://127.0.0.1:${server.address().port}/fastraft.html#lesson/what-is-a-log` });
    await readLesson(browser);
    await proposeInNewCluster(browser);
  } finally {
    await browser.stop();
    server.close();
    server.closeAllConnections();
  }
}
