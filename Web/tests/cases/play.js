// Free play on the stage.
import assert from "node:assert/strict";
import { DESKTOP, PHONE, until, UPRIGHT_PHONE } from "../tab.js";

const WINDOWS = { "a laptop": DESKTOP, "an upright phone": UPRIGHT_PHONE, "a phone held sideways": PHONE };

async function play(open, device = DESKTOP) {
  const tab = await open("", { device, view: "stage" });
  await tab.click("Play");
  return tab;
}

/** The labels of the buttons that are cut off or partly outside the window. */
const cutButtons = (tab) => tab.run(() => [...document.querySelectorAll("#top > button, #controls button, #sheet-buttons button")]
  .filter((button) => {
    const { width, right, bottom } = button.getBoundingClientRect();
    const overflows = button.scrollWidth > button.clientWidth + 1 || button.scrollHeight > button.clientHeight + 1;
    return width > 0 && (right > innerWidth || bottom > innerHeight || overflows);
  }).map((button) => button.textContent));

async function collideCompareAndRecover(tab) {
  await tab.click("Collide", "Next delay");
  await tab.shows("chooses ‘x’ for index 2");
  assert.deepEqual(await cutButtons(tab), []);
  await tab.click("Back", "Back", "Recover a value", "Hold this election");
  await tab.shows("kept ‘x’ at index 2");
  assert.deepEqual((await tab.texts("#sheet th")).slice(0, 3).map((text) => text.trim()), ["index 2", "S1", "S2"]);
  assert.deepEqual(await cutButtons(tab), []);
  await tab.click("×", "Compare with classic");
  await tab.shows("Classic Raft ");
  assert.deepEqual(await cutButtons(tab), []);
  await tab.click("Leave the race");
  assert.equal((await tab.texts("#scene .cluster")).length, 1);
}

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
  ...Object.fromEntries(Object.entries(WINDOWS).reverse().map(([name, device]) =>
    [`buttons collide, recover and compare on ${name}`, async (open) => collideCompareAndRecover(await play(open, device))])),

  async "an explanation stands beside the picture, and the panes are one click away"(open) {
    const tab = await play(open);
    await tab.click("Propose", "Why?");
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
    assert.match(await accessibleNames(tab), /propose x from S2 to S3, in flight/);
    await tabTo(tab, "S4, follower");
    await tab.press("Enter", "ArrowDown", "ArrowDown", "ArrowDown", "Enter");
    await until(async () => (await tab.texts("#spoken"))[0].includes("S4 crashes"));
    await tab.click("All panes");
    await tab.shows("│");
    assert.doesNotMatch(await accessibleNames(tab), /[\u2500-\u257f]/);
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
