import assert from "node:assert/strict";
import { until } from "../tab.js";

const saved = async (tab) => String((await tab.download(() => tab.menu("Save"))).bytes);

export const cases = {
  async "the mouse plays, pauses, changes the speed and presents"(open) {
    const tab = await open("#fast-commit");
    await tab.click("+", "+", "−", "Play");
    await tab.shows("playing 2×");
    assert.deepEqual(await tab.texts("#speed-value"), ["2×"]);
    await until(async () => (await tab.position())[0] > 0);
    await tab.click("Pause");
    await tab.shows("paused");
    const columns = async () => (await tab.rows())[0].length;
    const usual = await columns();
    await tab.menu("Present");
    await until(async () => (await tab.texts("button.primary")).includes("Continue"));
    await tab.click("Continue");
    await until(async () => /^#fast-commit\/\d+$/.test(await tab.hash()));
    await tab.menu("Present");
    assert.equal(await columns(), usual);
  },

  async "the mouse pauses and resumes a lesson"(open) {
    const tab = await open("", { isStill: false });
    await tab.touch(await tab.locate("Watch a"));
    await tab.click("Pause", "+", "+", "+");
    const paused = await tab.hash();
    await tab.click("Play");
    await until(async () => await tab.hash() !== paused);
  },

  async "the mouse starts a classic cluster of three, and is asked nothing"(open) {
    const tab = await open();
    await tab.click("Crash leader");
    await tab.menu("New cluster…");
    for (const choice of ["Classic Raft", "3  4 [5]"]) await tab.touch(await tab.locate(choice));
    await tab.shows(":new nodes=3 classic");
    await tab.click("Start");
    assert.match(await saved(tab), /^cluster nodes=3 .*classic/m);
  },

  async "clicks on nodes form a partition"(open) {
    const tab = await open();
    await tab.click("Partition");
    for (const name of ["S3 follower", "S4 follower", "S5 follower", "S4 follower"]) await tab.touch(await tab.locate(name));
    await tab.shows("S3 S5 | S1 S2 S4");
    await tab.click("Split");
    await tab.shows(":partition 3 5 | 1 2 4");
  },
};
