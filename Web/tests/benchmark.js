// Measures how soon the page paints its first picture, its first screen and each step, and what an animation frame costs.
// It uses headless Chromium.
//
// usage: node Web/tests/benchmark.js
import { cpus } from "node:os";
import { Chromium } from "./chromium.js";
import { DESKTOP, PHONE, Tab } from "./tab.js";

const OPENING_COUNT = 5;
const STEP_COUNT = 1000;
const LESSON_PAGE_COUNT = 11;
const DEVICES = { laptop: DESKTOP, monitor: { ...DESKTOP, width: 1920, height: 1080 }, phone: PHONE };

/**
 * Runs in the page. Records the time from opening the file, or from a key press, until the worker has sent the rows and the browser has
 * painted the next frame. A task that is queued during an animation frame runs just after that frame is painted.
 */
function record() {
  window.times = [];
  let start = 0;
  addEventListener("keydown", (event) => (start = event.timeStamp), true);
  const notice = ({ data }) => {
    if (start === null || !data.response.includes("\"rows\":")) return;
    const from = start;
    start = null;
    const channel = new MessageChannel();
    channel.port1.onmessage = () => window.times.push(performance.now() - from);
    requestAnimationFrame(() => channel.port2.postMessage(null));
  };
  window.Worker = class extends Worker {
    constructor(address) {
      super(address);
      this.addEventListener("message", notice);
    }
  };
}

/** Runs in the page. Records when the film's first picture has been painted. */
function recordFirstPicture() {
  const observer = new MutationObserver(() => {
    if (!document.querySelector("#film circle")) return;
    observer.disconnect();
    const channel = new MessageChannel();
    channel.port1.onmessage = () => (window.firstPictureTime = performance.now());
    requestAnimationFrame(() => channel.port2.postMessage(null));
  });
  observer.observe(document, { childList: true, subtree: true });
}

const percentile = (times, part) => [...times].sort((one, other) => one - other)[Math.ceil(times.length * part) - 1].toFixed(1);

async function recorded(tab, count) {
  // Waiting in the page keeps this process from competing with it.
  await tab.run((wanted) => new Promise((done) => {
    const timer = setInterval(() => window.times.length >= wanted && done(clearInterval(timer)), 25);
  }), count);
  return tab.run(() => window.times);
}

async function measureSteps(tab) {
  const event = { key: "ArrowRight", windowsVirtualKeyCode: 39 };
  const times = [];
  while (times.length < STEP_COUNT) {
    // Propose a value now and then, and sometimes crash the leader, so that the steps are not all heartbeats.
    await tab.press(...(times.length % 250 === 125 ? ["K", "t", "X"] : []), "p", "Enter");
    await tab.run(() => new Promise((done) => setTimeout(() => done(window.times = []), 100)));
    for (let step = 1; step <= 25; step++) {
      await tab.call("Input.dispatchKeyEvent", { ...event, type: "rawKeyDown" });
      await recorded(tab, step);
    }
    times.push(...await recorded(tab, 25));
  }
  return times;
}

/** Runs in the page. Records how long the worker and the page's script took for each frame that moved the pictures. */
function recordScenes() {
  window.sceneTimes = [];
  window.Worker = class extends Worker {
    postMessage(request) {
      this.sentAt = request[0] === "wait" ? performance.now() : null;
      super.postMessage(request);
    }

    set onmessage(receive) {
      super.onmessage = receive && ((event) => {
        const { sentAt } = this;
        receive(event);
        // The browser would lay the pictures out before it paints them.
        document.getElementById("scene").getBBox();
        if (sentAt !== null && event.data.response.includes("\"scene\":")) window.sceneTimes.push(performance.now() - sentAt);
      });
    }
  };
}

/** Plays the pages of a lesson, and returns the time of each frame. */
async function measureAnimation(browser, device) {
  const tab = await Tab.create(browser, { device, isStill: false });
  for (const domain of ["Network", "Log"]) await tab.call(`${domain}.disable`);
  await tab.call("Page.addScriptToEvaluateOnNewDocument", { source: `(${recordScenes})()` });
  await tab.open("#lesson/the-fast-track");
  for (let count = 0; count < LESSON_PAGE_COUNT; count++) {
    await tab.press("PageDown");
    await tab.run(() => new Promise((done) => setTimeout(done, 1500)));
  }
  return tab.run(() => window.sceneTimes);
}

async function main() {
  console.log(`${cpus().length} cores: ${cpus()[0].model}. All times are in milliseconds.\n`);
  const measures = [
    "first picture, median | slowest", "interactive, median | slowest", "step, median | p99", "animation frame, median | p99",
  ];
  console.log(`| window | cells | ${measures.join(" | ")} |`);
  console.log("|---|---|---|---|---|---|---|---|---|---|");
  for (const [name, device] of Object.entries(DEVICES)) {
    const pictures = [];
    const openings = [];
    let steps = [];
    let rows = [];
    let frames = [];
    for (let count = 1; count <= OPENING_COUNT; count++) {
      // A new browser has nothing in its caches.
      const browser = new Chromium();
      try {
        const tab = await Tab.create(browser, { device, isStill: false, view: "stage" });
        for (const domain of ["Network", "Log"]) await tab.call(`${domain}.disable`);
        await tab.call("Page.addScriptToEvaluateOnNewDocument", { source: `(${record})(); (${recordFirstPicture})()` });
        // Let the browser finish starting.
        await tab.run(() => new Promise((done) => setTimeout(done, 2000)));
        await tab.open();
        openings.push((await recorded(tab, 1))[0]);
        pictures.push(await tab.run(() => window.firstPictureTime));
        if (count < OPENING_COUNT) continue;
        await tab.prefer("dark");
        await tab.click("All panes");
        steps = await measureSteps(tab);
        rows = await tab.rows();
        await tab.close();
        frames = await measureAnimation(browser, device);
      } finally {
        await browser.close();
      }
    }
    const spreads = [steps, frames].flatMap((times) => [percentile(times, 0.5), percentile(times, 0.99)]);
    const figures = [...[pictures, openings].flatMap((times) => [percentile(times, 0.5), percentile(times, 1)]), ...spreads];
    console.log(`| ${name}, ${device.width}x${device.height} | ${rows[0].length}x${rows.length} | ${figures.join(" | ")} |`);
  }
}

main();
