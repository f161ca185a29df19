import assert from "node:assert/strict";
import { DESKTOP, until, UPRIGHT_PHONE } from "../tab.js";
import { findHiddenLabels } from "./stage.js";

const TALK = "#fast-raft-in-ten-minutes";

const captionFont = (tab) => tab.run(() => getComputedStyle(document.querySelector("#blocks p")).font);

function isCaptionWhole() {
  const { scrollHeight, clientHeight } = document.getElementById("story");
  return scrollHeight <= clientHeight + 1;
}

async function readTalk(open, device) {
  const tab = await open(TALK, { device, view: "stage" });
  const font = await captionFont(tab);
  let tallyCount = 0;
  while (await tab.hash() !== "") {
    const slide = await tab.hash();
    assert.equal((await tab.texts("button.primary")).length, 1, slide);
    assert.equal((await tab.texts("#blocks p")).length, 1, slide);
    assert.ok(await tab.run(isCaptionWhole), slide);
    assert.deepEqual(await tab.run(findHiddenLabels), [], slide);
    assert.doesNotMatch(await tab.text(), /Page Down|\S…/);
    if ((await tab.texts("#scene .tally text")).length > 0) tallyCount++;
    await tab.readOn();
  }
  assert.ok(tallyCount >= 10, `${tallyCount} slides have a tally`);
  assert.ok((await tab.texts("#controls button")).includes("Propose"));
  await tab.command("lesson raft-in-ten-minutes");
  assert.equal(await captionFont(tab), font);
}

export const cases = {
  "a talk reads like a lesson on a phone": (open) => readTalk(open, UPRIGHT_PHONE),
  "a talk reads like a lesson on a laptop": (open) => readTalk(open, DESKTOP),

  async "a talk's slides are in the browser's history"(open) {
    const tab = await open(`${TALK}/5`, { view: "stage" });
    await tab.click("Continue");
    await tab.reload();
    assert.match((await tab.texts("#page-number"))[0], /^6 of/);
    await tab.run(() => history.back());
    await until(async () => (await tab.texts("#page-number"))[0].startsWith("5 of"));
  },
};
