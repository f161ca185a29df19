// Free play on the stage.
import assert from "node:assert/strict";
import { DESKTOP, PHONE, until, UPRIGHT_PHONE } from "../tab.js";

const WINDOWS = { "a laptop": DESKTOP, "an upright phone": UPRIGHT_PHONE, "a phone held sideways": PHONE };
const MORE_WINDOWS = {
  ...WINDOWS, "a small phone": { ...UPRIGHT_PHONE, width: 360, height: 560 }, "a tall phone": { ...UPRIGHT_PHONE, height: 844 },
};

async function play(open, device = DESKTOP) {
  const tab = await open("", { device, view: "stage" });
  await tab.click("Play");
  return tab;
}

/** The labels of the buttons that are cut off or partly outside the window. */
const cutButtons = (tab) => tab.run(() => [...document.querySelectorAll("#top > button, #bar button, #sheet-buttons button")]
  .filter((button) => {
    const { width, right, bottom } = button.getBoundingClientRect();
    const overflows = button.scrollWidth > button.clientWidth + 1 || button.scrollHeight > button.clientHeight + 1;
    return width > 0 && (right > innerWidth || bottom > innerHeight || overflows);
  }).map((button) => button.textContent));

async function collideCompareAndRecover(tab) {
  await tab.click("Collide");
  await tab.shows("commits ‘x’");
  assert.deepEqual(await cutButtons(tab), []);
  await tab.click("Undo", "Recover a value", "Hold this election");
  await tab.shows("kept ‘x’ at index 2");
  assert.deepEqual((await tab.texts("#sheet th")).slice(0, 3).map((text) => text.trim()), ["index 2", "S1", "S2"]);
  assert.deepEqual(await cutButtons(tab), []);
  await tab.click("×", "Compare with classic");
  await tab.shows("Classic Raft ");
  assert.deepEqual(await cutButtons(tab), []);
  await tab.click("Leave the race");
  assert.equal((await tab.texts("#scene .cluster")).length, 1);
}

async function showWholeRace(tab) {
  await tab.command("propose 2 x");
  await tab.command("settle");
  await tab.click("Compare with classic");
  await tab.shows("Fast Raft wins");
  await until(async () => /delay 1.*delay 2.*delay 3.*delay 4/.test(await tab.text()), () => tab.text());
}

const boxesOf = (tab, selector) => tab.run((query) => [...document.querySelectorAll(query)]
  .map((node) => node.getBoundingClientRect().toJSON()), selector);
const areApart = (one, other) => one.right <= other.left || other.right <= one.left || one.bottom <= other.top || other.bottom <= one.top;

async function followBesideLogs(tab) {
  await tab.command("propose 2 x");
  await tab.command("follow x");
  await tab.shows("The life of ‘x’");
  await until(async () => {
    const [logs, sheet] = await boxesOf(tab, "#scene .logs, #sheet");
    return sheet && areApart(logs, sheet);
  });
  assert.equal((await tab.texts("#scene .logs [data-node]")).length, 5);
  await tab.click("Next step", "×", "Propose");
}

/** A case for each window. */
const inEachWindow = (title, act, windows = WINDOWS) => Object.fromEntries(Object.entries(windows).reverse().map(([name, device]) =>
  [`${title} on ${name}`, async (open) => act(await play(open, device))]));

async function accessibleNames(tab) {
  const { nodes } = await tab.call("Accessibility.getFullAXTree");
  return nodes.filter(({ ignored }) => !ignored).map(({ name }) => name?.value ?? "").join("\n");
}

async function tabTo(tab, label) {
  for (let count = 0; !(await tab.run(() => document.activeElement.textContent)).startsWith(label); count++) {
    assert.ok(count < 60, `Tab does not reach ${label}`);
    await tab.press("Tab");
  }
}

export const cases = {
  ...inEachWindow("buttons collide, recover and compare", collideCompareAndRecover),
  ...inEachWindow("the race shows every delay", showWholeRace, MORE_WINDOWS),
  ...inEachWindow("Follow leaves the logs in view", followBesideLogs, MORE_WINDOWS),

  async "the timeline's marks have labels that do not overlap"(open) {
    const tab = await play(open, UPRIGHT_PHONE);
    for (const line of ["propose 2 x", "settle", "crash 4", "crash 5"]) await tab.command(line);
    const shown = "#milestones span:not(.crowded)";
    assert.match((await tab.texts(shown)).join(), /S5/);
    const boxes = await boxesOf(tab, shown);
    assert.ok(boxes.length >= 2);
    for (const box of boxes) {
      assert.ok(box.right <= UPRIGHT_PHONE.width && box.bottom <= UPRIGHT_PHONE.height);
      assert.ok(boxes.every((other) => other === box || areApart(box, other)));
    }
  },

  async "an explanation stands beside the picture, and the panes are one click away"(open) {
    const tab = await play(open);
    await tab.command("propose 2 x");
    await tab.click("Why?");
    const edges = () => [document.querySelector("#scene .logs"), document.getElementById("sheet")].map((node) => {
      const { left, right } = node.getBoundingClientRect();
      return { left, right };
    });
    await until(async () => {
      const [logs, sheet] = await tab.run(edges);
      return logs.right <= sheet.left;
    });
    await tab.click("×", "All panes");
    await tab.shows("Messages");
    await tab.reload();
    await tab.click("Stage");
    await tab.shows("proposes ‘x’");
  },

  async "a keyboard and a screen reader reach the stage"(open) {
    const tab = await open("", { view: "stage" });
    await tabTo(tab, "Play");
    await tab.press("Enter");
    await tabTo(tab, "Propose");
    await tab.press("Enter");
    await tab.shows("commits ‘x’");
    await tab.command("settle");
    await tab.command("propose 2 y");
    assert.match(await accessibleNames(tab), /propose y from S2 to S3, in flight/);
    await tab.command("settle");
    await tabTo(tab, "S4, follower");
    await tab.press("Enter", "ArrowDown", "ArrowDown", "ArrowDown", "Enter");
    await until(async () => (await tab.texts("#spoken"))[0].includes("S4 crashes"));
    await tab.click("All panes");
    await tab.shows("│");
    assert.doesNotMatch(await accessibleNames(tab), /[\u2500-\u257f]/);
  },

  async "the timeline can be dragged, and Start over empties it"(open) {
    const tab = await play(open);
    await tab.click("Crash leader");
    await until(async () => /leader, term 2/.test(await tab.texts("#description")));
    const middle = await tab.centreOf("#time");
    await tab.drag(middle, { ...middle, x: 0 });
    await tab.shows("the start of the run");
    await tab.drag(middle, { ...middle, x: DESKTOP.width - 1 });
    assert.match((await tab.texts("#description"))[0], /leader, term 2/);
    await tab.click("Start over");
    await tab.drag(middle, { ...middle, x: DESKTOP.width - 1 });
    assert.match((await tab.texts("#description"))[0], /S1, leader, term 1/);
  },

  async "the focus returns from a dialog, and a selection is announced"(open) {
    const tab = await play(open);
    const hasFocus = (label) => until(() => tab.run((text) => document.activeElement.textContent.startsWith(text), label), () => label);
    for (const label of ["S4, follower", "Why?", "Lessons"]) {
      await tabTo(tab, label);
      await tab.press("Enter", "ArrowDown", "Escape");
      await hasFocus(label);
    }
    for (const label of ["Menu", "About"]) {
      await tabTo(tab, label);
      await tab.press("Enter");
    }
    await tab.press("Escape");
    await hasFocus("Menu");
    await tab.press("ArrowDown");
    await until(async () => (await tab.texts("#spoken"))[0].endsWith("S5 is selected."));
  },

  async "the focus goes on from an answer"(open) {
    const tab = await open("#lesson/raft-in-ten-minutes/13", { view: "stage" });
    await tabTo(tab, "nobody");
    await tab.press("Enter");
    await until(() => tab.run(() => document.activeElement.matches("#card .primary")));
  },

  async "a phone has a form for a new cluster"(open) {
    const tab = await play(open, UPRIGHT_PHONE);
    await tab.menu("New cluster…");
    await tab.click("3", "recommended");
    assert.deepEqual(await tab.texts("#sheet [aria-pressed=true]"), ["3", "Fast Raft", "off", "recommended"]);
    assert.deepEqual(await cutButtons(tab), []);
    await tab.click("Start");
    await until(async () => (await tab.texts("#sheet")).length === 0);
    assert.doesNotMatch(await tab.text(), /S4/);
  },

  async "a phone has a field that searches the lessons"(open) {
    const tab = await open("", { device: UPRIGHT_PHONE, view: "stage" });
    await tab.click("Lessons");
    await tab.touch(await tab.centreOf("#search"));
    await tab.press(..."split brainn", "Backspace");
    assert.equal(await tab.run(() => document.activeElement.value), "split brain");
    await tab.press("Enter");
    assert.equal(await tab.hash(), "#lesson/partitions-and-stale-leaders");
  },

  async "the first screen follows the browser's zoom"(open) {
    const tab = await open("", { view: "stage" });
    const measure = () => [...document.querySelectorAll("#opening :is(h1, p, b)")]
      .map((node) => parseFloat(getComputedStyle(node).fontSize));
    const usual = await tab.run(measure);
    for (const zoom of [2, 4]) {
      await tab.call("Emulation.setDeviceMetricsOverride", { ...DESKTOP, width: 1280 / zoom, height: 720 / zoom, deviceScaleFactor: zoom });
      const sizes = await tab.run(measure);
      usual.forEach((size, position) => assert.ok(sizes[position] >= size * 0.9, `${sizes} at a zoom of ${zoom}`));
    }
    await tab.touch(await tab.centreOf("#choices a"));
    await tab.shows("One server");
  },

  async "text follows the browser's zoom"(open) {
    const sizes = [];
    for (const zoom of [1, 2]) {
      const tab = await play(open, { ...DESKTOP, width: 1920 / zoom, height: 1080 / zoom, deviceScaleFactor: zoom });
      await tab.click("Why?");
      const measure = (queries) => queries.map((query) => parseFloat(getComputedStyle(document.querySelector(query)).fontSize));
      sizes.push((await tab.run(measure, ["#lead", "#controls button", "#sheet p"])).map((size) => size * zoom));
    }
    sizes[0].forEach((usual, position) => assert.ok(sizes[1][position] >= usual * 1.6, String(sizes)));
  },

  async "the race charts when the fast track wins"(open) {
    const tab = await play(open, UPRIGHT_PHONE);
    await tab.click("Compare with classic", "When does it win?");
    await tab.shows("% less");
    assert.deepEqual(await cutButtons(tab), []);
    const other = await open(new URL(await tab.link()).hash, { view: "stage" });
    await other.click("Back to the race");
    await tab.click("Back to the race", "Leave the race");
  },

  async "a value stays text in a sheet"(open) {
    const tab = await play(open);
    await tab.command('propose 2 "<img src=x>"');
    await tab.click("Why?");
    assert.match((await tab.texts("#sheet"))[0], /<img src=x>/);
    assert.equal(await tab.run(() => document.images.length), 0);
  },
};
