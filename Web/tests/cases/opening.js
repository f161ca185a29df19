// What a new visitor meets.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { PAGE, until } from "../tab.js";

const STAGE = { view: "stage" };
const picture = (tab) => tab.run(() => document.getElementById("film").innerHTML);
const layout = (tab) => tab.run(() => document.body.dataset.layout);

async function isMoving(tab) {
  const before = await picture(tab);
  await sleep(1000);
  return await picture(tab) !== before;
}

export const cases = {
  async "the first screen has three choices, and Back returns to it"(open) {
    const tab = await open("", STAGE);
    assert.deepEqual(await tab.texts("#choices b"), ["Learn Raft", "What Fast Raft changes", "Play"]);
    const texts = { "Learn Raft": "One server", Play: "Each request gets a row", "What Fast Raft changes": "Fast Raft in ten minutes" };
    for (const [choice, text] of Object.entries(texts)) {
      await tab.click(choice);
      await tab.shows(text);
      assert.deepEqual(await tab.texts("#opening"), []);
      await tab.run(() => history.back());
      await until(async () => await layout(tab) === "opening");
      await tab.settle();
    }
  },

  async "the first screen leads to the rules and their talks"(open) {
    const tab = await open("", STAGE);
    await tab.click("Break a rule, and watch it fail");
    await tab.touch(await tab.locate("A fast commit needs three quarters of the votes"));
    await tab.shows("With the rule off");
  },

  async "the film plays without the module"(open) {
    const tab = await open("", { ...STAGE, isStill: false });
    const start = '<script id="worker" type="text/plain">';
    const silenced = readFileSync(PAGE, "utf8").replace(start, () => `${start}self.postMessage = () => {};`);
    const [stalled] = tab.write({ "stalled.html": silenced });
    await tab.call("Page.navigate", { url: `file://${stalled}` });
    await until(async () => (await tab.texts("#film-caption"))[0]?.includes("commits ‘c’"));
    assert.equal(await tab.run(() => document.getElementById("screen").dataset.state), "busy");
  },

  async "the film is still under reduced motion, and stops when it is paused, hidden or left alone"(open) {
    const tab = await open("", STAGE);
    await until(async () => (await tab.texts("#film text")).includes("append c"));
    assert.equal(await isMoving(tab), false);
    await tab.click("Resume the film");
    await until(() => isMoving(tab));
    await tab.call("Performance.enable");
    const scriptTime = async () => (await tab.call("Performance.getMetrics")).metrics.find(({ name }) => name === "ScriptDuration").value;
    const becomesIdle = () => until(async () => {
      const before = await scriptTime();
      await sleep(1000);
      return await scriptTime() === before;
    });
    const setHidden = (value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    };
    await tab.run(setHidden, true);
    await becomesIdle();
    await tab.run(setHidden, false);
    await until(() => isMoving(tab));
    await tab.run(() => {
      const now = performance.now.bind(performance);
      performance.now = () => now() + 61000;
    });
    await becomesIdle();
    await tab.call("Input.dispatchMouseEvent", { type: "mouseMoved", x: 50, y: 200 });
    await until(() => isMoving(tab));
  },

  async "a returning visitor is offered their lesson and their unsaved work"(open) {
    const tab = await open("#lesson/raft-in-ten-minutes/7", STAGE);
    await tab.click("fastraft", "Play", "Collide");
    await tab.reload();
    const other = await open("", { ...STAGE, context: tab.context });
    assert.deepEqual(await other.texts("#continue"), ["Continue “Raft in ten minutes” at page 7"]);
    await other.click("Resume");
    assert.deepEqual((await other.texts("#scene .results text")).filter((text) => text === "waiting").length, 2);
  },

  async "without JavaScript, the page says what to do"(open) {
    const tab = await open("", STAGE);
    assert.deepEqual(await tab.texts("#without-script"), []);
    const [plain] = tab.write({ "plain.html": readFileSync(PAGE, "utf8").replaceAll("<script>", '<script type="text/plain">') });
    await tab.call("Page.navigate", { url: `file://${plain}` });
    await until(async () => (await tab.texts("#without-script"))[0]?.includes("put it on a website"));
    assert.deepEqual(await tab.texts("#choices"), []);
  },
};
