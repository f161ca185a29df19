import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { DESKTOP, PAGE, until } from "../tab.js";

/** How the grid sits in the screen's area, in cells, and how far the end of any row of text is from the end of the canvas, in pixels. */
function measureFit() {
  const [area, grid] = ["screen", "shapes"].map((id) => document.getElementById(id).getBoundingClientRect());
  const rows = [...document.getElementById("text").children];
  const columns = rows[rows.length - 1].textContent.length;
  const ends = rows.flatMap((row) => [...row.children]).filter(({ textContent }) => /^[ -~]+$/.test(textContent)).map((span) => {
    const range = document.createRange();
    range.selectNodeContents(span);
    return Math.abs(range.getBoundingClientRect().right - span.getBoundingClientRect().right);
  });
  return {
    columns,
    rows: rows.length,
    spareColumns: (area.width - grid.width) / (grid.width / columns),
    spareRows: (area.height - grid.height) / (grid.height / rows.length),
    drift: Math.max(...ends, ...rows.map((row) => Math.abs(row.lastChild.getBoundingClientRect().right - grid.right))),
  };
}

/** For each pair of neighbouring line characters, whether the line runs unbroken from the middle of one cell to the middle of the next. */
function findJoins() {
  const canvas = document.getElementById("shapes");
  const rows = [...document.getElementById("text").children].map((row) => row.textContent);
  const [width, height] = [canvas.width / rows[rows.length - 1].length, canvas.height / rows.length];
  const pixels = new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer);
  const isJoined = (column, row, step, length) => {
    const corner = row * height * canvas.width + column * width;
    const middle = corner + Math.floor((height - 1) / 2) * canvas.width + Math.floor((width - 1) / 2);
    return Array.from({ length }, (_, count) => pixels[middle + count * step]).every((pixel) => pixel !== pixels[corner]);
  };
  return rows.flatMap((text, row) => [...text].flatMap((character, column) => {
    if (character === "│" && (rows[row + 1] || "")[column] === "│") return [isJoined(column, row, canvas.width, height)];
    return character === "─" && text[column + 1] === "─" ? [isJoined(column, row, 1, width)] : [];
  }));
}

/** Paints the screen from scratch, and returns the spans and the number of pixels that this changes. */
function repaint() {
  const canvas = document.getElementById("shapes");
  const pixels = () => new Uint32Array(canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer);
  const spans = () => [...document.querySelectorAll("#text span")]
    .map((span) => [span.textContent, span.offsetLeft, span.offsetWidth].join());
  const before = { spans: spans(), pixels: pixels() };
  canvas.dispatchEvent(new Event("contextrestored"));
  const changedCount = pixels().filter((pixel, index) => pixel !== before.pixels[index]).length;
  return { before: before.spans, after: spans(), changedCount };
}

const ground = (tab) => tab.run(() => getComputedStyle(document.body).backgroundColor);
const spoken = (tab, part) => until(() => tab.run((wanted) => document.getElementById("spoken").textContent.includes(wanted), part),
  async () => `"${part}" in "${await tab.run(() => document.getElementById("spoken").textContent)}"`);

export const cases = {
  async "the page is one file that also works from a website"(open) {
    const bytes = readFileSync(PAGE);
    assert.match(String(bytes), /http-equiv="Content-Security-Policy" content="default-src 'none';/);
    const server = createServer((_, response) => response.setHeader("Content-Type", "text/html").end(bytes)).listen(0, "127.0.0.1");
    await once(server, "listening");
    try {
      const tab = await open("", { page: `http://127.0.0.1:${server.address().port}/course/raft.html` });
      await tab.shows("Start the lessons");
      assert.match(await tab.link(), /^http:\/\/127\.0\.0\.1:\d+\/course\/raft\.html#fastraft1\./);
    } finally {
      server.close();
      server.closeAllConnections();
    }
  },

  async "the screen fills the window without gaps at any size and zoom"(open) {
    const tab = await open("#fast-commit");
    await tab.press("G");
    const seen = new Set();
    for (const [width, height, deviceScaleFactor] of [[1920, 1080, 1], [1164, 655, 1.1], [853, 480, 1.5], [640, 360, 2], [1440, 900, 2]]) {
      await tab.call("Emulation.setDeviceMetricsOverride", { ...DESKTOP, width, height, deviceScaleFactor });
      const fit = await until(async () => {
        const now = await tab.run(measureFit);
        return [now.spareColumns, now.spareRows].every((spare) => spare > -0.01 && spare < 1.01) && !seen.has(now.columns) && now;
      }, async () => JSON.stringify(await tab.run(measureFit)));
      seen.add(fit.columns);
      assert.ok(fit.columns >= 80 && fit.rows >= 24 && fit.drift < 2, JSON.stringify(fit));
      assert.deepEqual(new Set(await tab.run(findJoins)), new Set([true]));
    }
  },

  async "painting only what changed gives the same picture as painting everything"(open) {
    const tab = await open();
    for (const keys of ["Pllllllll", "llllllllllllllllllll", "Ktllllllllllllhhhh", "?", "?XGgL"]) {
      await tab.press(...keys);
      const { before, after, changedCount } = await tab.run(repaint);
      assert.deepEqual(before, after);
      assert.equal(changedCount, 0, keys);
    }
  },

  async "the theme follows the system until one is chosen"(open) {
    const tab = await open("#contention", { scheme: "light" });
    assert.equal(await ground(tab), "rgb(255, 255, 255)");
    await tab.prefer("dark");
    await until(async () => await ground(tab) !== "rgb(255, 255, 255)");
    await tab.command("theme light");
    await tab.reload();
    assert.equal(await ground(tab), "rgb(255, 255, 255)");
  },

  async "text can be selected with the mouse"(open) {
    const tab = await open();
    const start = await tab.locate("Welcome to fastraft");
    await tab.drag({ ...start, x: start.x - 0.4 * start.cell }, { ...start, x: start.x + 9.5 * start.cell });
    assert.equal(await tab.run(() => String(getSelection())), "Welcome to");
  },

  async "headlines, lessons and dialogs are announced"(open) {
    const tab = await open();
    await spoken(tab, "Start the lessons");
    await tab.press("K");
    await spoken(tab, "S1 crashes");
    await tab.press("O", "ArrowDown");
    await spoken(tab, "A one-minute tour");
    await tab.press("ArrowUp", "Enter", "Enter");
    await spoken(tab, (await tab.texts("#blocks p"))[0]);
  },

  async "playing moves on by itself, and an idle page runs nothing"(open) {
    const tab = await open("#fast-commit", { isStill: false });
    await tab.press(" ");
    await until(async () => (await tab.position())[0] >= 3);
    await tab.press(" ");
    await tab.call("Performance.enable");
    const work = async () => (await tab.call("Performance.getMetrics")).metrics
      .filter(({ name }) => ["ScriptDuration", "LayoutCount", "RecalcStyleCount"].includes(name)).map(({ value }) => value).join();
    // An animation may have to end first, and the last state is stored after a pause.
    await until(async () => {
      const before = await work();
      await sleep(3000);
      return await work() === before;
    });
  },
};
