import assert from "node:assert/strict";
import { PHONE, TABLET, until, UPRIGHT_PHONE } from "../tab.js";

/** The labels of the buttons that are small, cut off or partly outside the window. */
const awkwardButtons = (tab) => tab.run(() => [...document.querySelectorAll("#bar button, #card-buttons button")].filter((button) => {
  const { width, height, right, bottom } = button.getBoundingClientRect();
  return width > 0 && (Math.min(width, height) < 32 || right > innerWidth || bottom > innerHeight || button.scrollWidth > width + 1);
}).map((button) => button.textContent));

/** A narrow screen leaves out the number of events. */
const currentEvent = async (tab) => Number((await tab.rows())[0].match(/event (\d+)/)?.[1]);

async function driveCluster(tab) {
  const start = await currentEvent(tab);
  await tab.click("Propose", "Propose", "Step", "Step");
  assert.equal(await currentEvent(tab) - start, 3);
  await tab.click("Back");
  assert.equal(await currentEvent(tab) - start, 2);
  await tab.click("Crash leader", "Restart", "Partition");
  assert.deepEqual(await awkwardButtons(tab), []);
  await tab.click("2", "3", "Split");
  await tab.shows(":partition 2 3 | 1 4 5");
  await tab.click("Heal", "Play");
  await until(async () => await currentEvent(tab) > start + 10);
  await tab.click("Pause");
  assert.deepEqual(await awkwardButtons(tab), []);
}

export const cases = {
  "buttons drive a cluster on a phone": async (open) => driveCluster(await open("", { device: PHONE })),
  "buttons drive a cluster on an upright phone": async (open) => driveCluster(await open("", { device: UPRIGHT_PHONE })),
  "buttons drive a cluster on a tablet": async (open) => driveCluster(await open("", { device: TABLET, scheme: "light" })),

  async "a phone held sideways follows a lesson to its end"(open) {
    const tab = await open("", { device: PHONE });
    const rows = await tab.rows();
    assert.ok(rows[0].length >= 80 && rows.length >= 24);
    assert.ok(await tab.run(() => parseFloat(document.getElementById("text").style.fontSize)) >= 12);
    await tab.click("Lessons", "Down", "Down", "Open", "Down", "Down", "Open");
    let answerCount = 0;
    while ((await tab.hash()).startsWith("#lesson/leader-election")) {
      assert.deepEqual(await awkwardButtons(tab), []);
      if ((await tab.texts("#answers button")).length > 0) answerCount++;
      await tab.readOn();
    }
    assert.ok(answerCount > 0);
    await tab.click("Lessons");
    assert.match(await tab.text(), /✓ +Leader election/);
  },

  async "a phone has a keyboard, a menu and swiping"(open) {
    const tab = await open("", { device: PHONE, scheme: "light" });
    await tab.click("Propose", "Type");
    await tab.call("Input.insertText", { text: "milk" });
    await tab.click("Propose");
    await tab.shows(":propose 2 milk");
    await tab.click("Menu", "Keys");
    await tab.shows("Propose a value at the selected node.");
    await tab.call("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: 300, y: 250 }] });
    for (const y of [200, 150, 100]) await tab.call("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [{ x: 300, y }] });
    await tab.call("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await until(async () => !(await tab.text()).includes("Propose a value at the selected node."));
    await tab.shows("Actions");
  },

  async "a phone held upright has readable text, and suggests turning it for all the panes"(open) {
    const tab = await open("", { device: UPRIGHT_PHONE });
    for (const [text, label] of [["Start the lessons", "Step"], ["LEAD", "Lessons"], ["Contents: ", "Open"], ["One server", "All panes"]]) {
      await tab.shows(text);
      assert.ok(await tab.run(() => parseFloat(document.getElementById("text").style.fontSize)) >= 12, text);
      assert.deepEqual([await awkwardButtons(tab), await tab.texts("#turn")], [[], []]);
      await tab.click(label);
    }
    assert.ok((await tab.rows())[0].length >= 80);
    assert.deepEqual(await tab.texts("#turn"), ["Turn your phone sideways for larger text."]);
    await tab.click("Lesson", "Continue");
  },
};
