// Uses the page as a person would: with keys, a mouse, fingers and files. It waits for conditions, never for a fixed time.
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";

export const PAGE = resolve(process.env.FASTRAFT_PAGE || ".build/packages/fastraft.html");
export const DESKTOP = { width: 1280, height: 720, deviceScaleFactor: 1, mobile: false };
/** A phone held sideways, less the browser's own bar. */
export const PHONE = { width: 844, height: 340, deviceScaleFactor: 3, mobile: true };
export const UPRIGHT_PHONE = { ...PHONE, width: 390, height: 664 };
export const TABLET = { width: 1180, height: 740, deviceScaleFactor: 2, mobile: true };

/** Generous, because it only matters when a test fails or the machine is overloaded. */
const PATIENCE_MILLISECONDS = Number(process.env.FASTRAFT_PATIENCE || 120) * 1000;
const KEY_CODES = {
  Backspace: 8, Tab: 9, Enter: 13, Escape: 27, PageUp: 33, PageDown: 34, ArrowLeft: 37, ArrowUp: 38, ArrowRight: 39, ArrowDown: 40,
};

/** Waits until `check` returns something truthy, and returns that. */
export async function until(check, describe = () => String(check)) {
  for (const deadline = Date.now() + PATIENCE_MILLISECONDS; Date.now() < deadline; await sleep(10)) {
    const result = await check();
    if (result) return result;
  }
  throw new Error(`timed out waiting for ${await describe()}`);
}

/** Waits for the page's first read. A busy Chromium can show an empty session storage to a script that runs as the document is created. */
function choosePanes() {
  if (window !== window.top || location.protocol === "about:") return;
  const { getItem, setItem } = Storage.prototype;
  Storage.prototype.getItem = function (key) {
    Storage.prototype.getItem = getItem;
    setItem.call(sessionStorage, `fastraft ${location.pathname} view`, '"panes"');
    return this.getItem(key);
  };
}

export class Tab {
  /**
   * Opens a blank tab. It has its own storage, unless it shares the `context` of another. Its user has chosen all the panes, unless `view`
   * is "stage", which a new visitor gets.
   */
  static async create(browser, { device = DESKTOP, scheme = "dark", isStill = true, context = null, view = "panes" } = {}) {
    const tab = Object.assign(new Tab(), { browser, errors: [], requests: [], loadCount: 0 });
    tab.folder = mkdtempSync(join(browser.folder, "tab-"));
    tab.context = context || (await browser.call("Target.createBrowserContext")).browserContextId;
    const browserContextId = tab.context;
    const { targetId } = await browser.call("Target.createTarget", { url: "about:blank", browserContextId, newWindow: true });
    tab.session = (await browser.call("Target.attachToTarget", { targetId, flatten: true })).sessionId;
    browser.on(tab.session, (method, params) => tab.notice(method, params));
    await browser.call("Browser.setDownloadBehavior",
      { behavior: "allowAndName", downloadPath: tab.folder, browserContextId, eventsEnabled: true });
    await browser.call("Browser.grantPermissions", { permissions: ["clipboardReadWrite", "clipboardSanitizedWrite"], browserContextId });
    for (const domain of ["Page", "Runtime", "Log", "Network"]) await tab.call(`${domain}.enable`);
    await tab.call("Emulation.setFocusEmulationEnabled", { enabled: true });
    await tab.call("Page.setInterceptFileChooserDialog", { enabled: true });
    await tab.call("Emulation.setDeviceMetricsOverride", device);
    if (device.mobile) await tab.call("Emulation.setTouchEmulationEnabled", { enabled: true, maxTouchPoints: 5 });
    await tab.prefer(scheme, isStill);
    if (view === "panes") await tab.call("Page.addScriptToEvaluateOnNewDocument", { source: `(${choosePanes})()` });
    return tab;
  }

  notice(method, params) {
    if (method === "Page.loadEventFired") this.loadCount++;
    if (method === "Page.fileChooserOpened") this.chooser = params.backendNodeId;
    if (method === "Network.requestWillBeSent") this.requests.push(params.request.url);
    if (method === "Runtime.exceptionThrown") this.errors.push(JSON.stringify(params.exceptionDetails));
    if (method === "Log.entryAdded" && params.entry.level === "error") this.errors.push(params.entry.text);
  }

  call(method, params) {
    return this.browser.call(method, params, this.session);
  }

  /** Runs a function in the page. */
  async run(code, ...values) {
    const expression = `(${code})(...${JSON.stringify(values)})`;
    const { result, exceptionDetails } = await this.call("Runtime.evaluate", { expression, returnByValue: true, awaitPromise: true });
    if (exceptionDetails) throw new Error(`${exceptionDetails.exception.description}\nin ${expression}`);
    return result.value;
  }

  prefer(scheme, isStill = true) {
    const motion = isStill ? "reduce" : "no-preference";
    return this.call("Emulation.setEmulatedMedia",
      { features: [{ name: "prefers-color-scheme", value: scheme }, { name: "prefers-reduced-motion", value: motion }] });
  }

  /** Waits until the page has handled all input so far. */
  settle() {
    return until(() => this.run(() => document.getElementById("screen").dataset.state !== "busy"));
  }

  async load(method, params) {
    const before = this.loadCount;
    await this.call(method, params);
    await until(() => this.loadCount > before);
    await this.settle();
  }

  open(fragment = "", page = PAGE) {
    return this.load("Page.navigate", { url: (page.startsWith("http:") ? page : pathToFileURL(page).href) + fragment });
  }

  reload() {
    return this.load("Page.reload");
  }

  close() {
    return this.browser.call("Target.disposeBrowserContext", { browserContextId: this.context });
  }

  rows() {
    return this.run(() => [...document.getElementById("text").children].map((row) => row.textContent));
  }

  /** The text of the grid, of the vector pictures, of a card, and of an open list or sheet. */
  async text() {
    const parts = await this.texts("#scene text, #card :is(h1, p, button), #list :is(h1, button), #play p, #sheet");
    return [...await this.rows(), ...parts].join("\n");
  }

  hash() {
    return this.run(() => location.hash);
  }

  /** The number of the current event, and the number of events. */
  async position() {
    return (await this.rows())[0].match(/(\d+)\/(\d+)(?!.*\d\/\d)/).slice(1).map(Number);
  }

  /** Waits until the screen shows some text. */
  shows(part) {
    return until(async () => (await this.text()).includes(part), async () => `"${part}" in\n${await this.text()}`);
  }

  texts(selector) {
    return this.run((query) => [...document.querySelectorAll(query)].filter((node) => node.getClientRects().length > 0)
      .map((node) => node.textContent), selector);
  }

  /** Waits for error messages, and returns them. */
  problems() {
    return until(() => this.texts("#messages [role=alert] span").then((texts) => texts.length > 0 && texts));
  }

  async press(...keys) {
    for (const key of keys) {
      const event = { key, windowsVirtualKeyCode: KEY_CODES[key] };
      await this.call("Input.dispatchKeyEvent", { ...event, type: "keyDown", text: key === "Enter" ? "\r" : KEY_CODES[key] ? "" : key });
      await this.call("Input.dispatchKeyEvent", { ...event, type: "keyUp" });
      await this.settle();
    }
  }

  async command(line) {
    await this.press(":");
    // A touch screen has no focused field until the user asks for one.
    if (await this.run(() => document.activeElement.id !== "typing")) await this.press(...line);
    else await this.call("Input.insertText", { text: line });
    await this.press("Enter");
  }

  /** The centre of the first visible element that has some text. It is scrolled into view. */
  centreOf(selector, part = "") {
    return this.run((query, wanted) => {
      const visible = [...document.querySelectorAll(query)].filter((node) => node.getClientRects().length > 0);
      const found = visible.find((node) => node.textContent.includes(wanted));
      if (!found) return null;
      found.scrollIntoView({ block: "nearest" });
      const { left, top, width, height } = found.getBoundingClientRect();
      return { x: left + width / 2, y: top + height / 2 };
    }, selector, part);
  }

  /** Where some text is on the screen: in a row of a list, in a vector picture, or else the centre of the cell where it starts. */
  async locate(part) {
    await this.shows(part);
    return await this.centreOf("#list-rows button", part) || await this.centreOf("#scene text", part) || this.run((wanted) => {
      const rows = [...document.getElementById("text").children];
      const row = rows.find(({ textContent }) => textContent.includes(wanted));
      const { left, width } = document.getElementById("shapes").getBoundingClientRect();
      const { top, height } = row.getBoundingClientRect();
      const cell = width / rows[rows.length - 1].textContent.length;
      return { x: left + (row.textContent.indexOf(wanted) + 0.5) * cell, y: top + height / 2, cell };
    }, part);
  }

  async drag(from, to) {
    for (const [type, { x, y }] of [["mousePressed", from], ["mouseMoved", to], ["mouseReleased", to]]) {
      await this.call("Input.dispatchMouseEvent", { type, x, y, button: "left", buttons: 1, clickCount: 1 });
    }
    await this.settle();
  }

  /** Clicks at a point, or taps there on a touch screen. */
  async touch({ x, y }) {
    if (!await this.run(() => navigator.maxTouchPoints > 0)) return this.drag({ x, y }, { x, y });
    await this.run(() => {
      window.tapped = new Promise((done) => addEventListener("click", () => done(), { once: true }));
    });
    await this.call("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x, y }] });
    await this.call("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await this.run(() => window.tapped);
    return this.settle();
  }

  /** Clicks or taps the buttons with these labels. Each must be visible and not covered. */
  async click(...labels) {
    for (const label of labels) {
      await this.touch(await until(() => this.run((wanted) => [...document.querySelectorAll("button, label, nav b")].flatMap((button) => {
        const { left, top, width, height } = button.getBoundingClientRect();
        const [x, y] = [left + width / 2, top + height / 2];
        return button.textContent === wanted && document.elementFromPoint(x, y) === button ? [{ x, y }] : [];
      })[0], label), async () => `the button "${label}" among ${await this.texts("button")}`));
    }
  }

  /** Chooses the last answer to a lesson's question, after scrolling to it, or else the button that leads on. */
  async readOn() {
    await this.run(() => document.getElementById("story").scrollBy(0, innerHeight));
    const answer = (await this.texts("#answers button")).pop();
    await this.click(answer || (await this.texts("#card .primary"))[0]);
  }

  /** Clicks one of the page's own buttons, after opening the menu if it is in there. */
  async menu(label) {
    if (!(await this.texts("button")).includes(label)) await this.click("Menu");
    await this.click(label);
  }

  /** Writes files, given by name and contents, and returns their paths. */
  write(files) {
    return Object.entries(files).map(([name, contents]) => {
      writeFileSync(join(this.folder, name), contents);
      return join(this.folder, name);
    });
  }

  async drop(files) {
    const data = { items: [], files: this.write(files), dragOperationsMask: 1 };
    for (const type of ["dragEnter", "dragOver", "drop"]) await this.call("Input.dispatchDragEvent", { type, x: 300, y: 200, data });
  }

  /** Clicks a button that asks for files, and chooses them. */
  async choose(label, files) {
    this.chooser = null;
    await this.menu(label);
    await this.call("DOM.setFileInputFiles", { backendNodeId: await until(() => this.chooser), files: this.write(files) });
  }

  /** Returns the name and the bytes of the file that `act` downloads. */
  async download(act) {
    const file = {};
    const listen = (method, { guid, suggestedFilename, state }) => {
      if (method === "Browser.downloadWillBegin") file.name = suggestedFilename;
      if (method === "Browser.downloadProgress" && state === "completed") file.path = join(this.folder, guid);
    };
    this.browser.on("browser", listen);
    await act();
    await until(() => file.path);
    this.browser.off("browser", listen);
    return { name: file.name, bytes: readFileSync(file.path) };
  }

  /** Copies a link with `y`, and returns it from the clipboard. */
  async link() {
    await this.run(() => navigator.clipboard.writeText(""));
    await this.press("y");
    const link = await until(() => this.run(() => navigator.clipboard.readText()));
    await this.press("Escape");
    return link;
  }

  async screenshot() {
    return Buffer.from((await this.call("Page.captureScreenshot")).data, "base64");
  }
}
