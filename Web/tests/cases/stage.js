import assert from "node:assert/strict";
import { DESKTOP, PHONE, TABLET, until, UPRIGHT_PHONE } from "../tab.js";

/** Each window, with the smallest text that it may have, in CSS pixels. */
const WINDOWS = {
  "an upright phone": [UPRIGHT_PHONE, 12],
  "a small upright phone": [{ ...UPRIGHT_PHONE, width: 360, height: 560 }, 12],
  "a phone held sideways": [PHONE, 12],
  "a tablet": [TABLET, 16],
  "an upright tablet": [{ ...TABLET, width: 820, height: 1100 }, 16],
  "an 800x600 frame": [{ ...DESKTOP, width: 800, height: 600 }, 12],
  "a laptop at 200% zoom": [{ ...DESKTOP, width: 640, height: 360, deviceScaleFactor: 2 }, 12],
  "a projector": [{ ...DESKTOP, width: 1920, height: 1080 }, 24],
};

function measureStage() {
  const isCovered = (node) => {
    const { left, top, right, bottom } = node.getBoundingClientRect();
    const owner = node.closest("#screen, button");
    return [[left + 4, top + 4], [right - 4, bottom - 4]].some((point) => !owner.contains(document.elementFromPoint(...point)));
  };
  const sizes = [...document.querySelectorAll("#text, #card :is(h1, p, button)")].map((node) => getComputedStyle(node).fontSize);
  return {
    textSize: Math.min(...sizes.map(parseFloat)),
    covered: [...document.querySelectorAll("#shapes, #card-buttons button")].filter(isCovered).map((node) => node.id || node.textContent),
  };
}

/** The texts of the vector pictures that are tiny, or partly outside the screen's area. */
export function findHiddenLabels() {
  const area = document.getElementById("screen").getBoundingClientRect();
  return [...document.querySelectorAll("#scene text")].filter((text) => {
    const { left, top, right, bottom } = text.getBoundingClientRect();
    const overhang = Math.max(area.left - left, area.top - top, right - area.right, bottom - area.bottom);
    return overhang > 2 || text.getAttribute("font-size") < 11;
  }).map((text) => text.textContent);
}

const lesson = (...paragraphs) =>
  `# Mine\nteaches reading\ncluster nodes=3\npage First\n${paragraphs.map((text) => `| ${text}\n`).join("|\n")}`;

async function checkStage(tab, textSizeMin) {
  const { textSize, covered } = await tab.run(measureStage);
  assert.ok(textSize >= textSizeMin, `${await tab.hash()} has text of ${textSize} px`);
  assert.deepEqual(covered, []);
  assert.deepEqual(await tab.run(findHiddenLabels), []);
  const picture = (await tab.texts("#scene .cluster text")).join("\n");
  for (const part of ["S1", "S2", "S3"]) assert.ok(picture.includes(part), `no ${part} in\n${picture}`);
}

async function checkWindow(open, device, textSizeMin) {
  const tab = await open("#lesson/leader-election", { device });
  await checkStage(tab, textSizeMin);
  while ((await tab.texts("#answers button")).length === 0) await tab.press("PageDown");
  await checkStage(tab, textSizeMin);
  await tab.command("lesson split-the-vote");
  await checkStage(tab, textSizeMin);
}

export const cases = {
  ...Object.fromEntries(Object.entries(WINDOWS).map(([name, values]) =>
    [`the stage is readable and shows the cluster: ${name}`, (open) => checkWindow(open, ...values)])),

  async "a long text scrolls, and leaves the pictures and the buttons in view"(open) {
    const tab = await open("", { device: UPRIGHT_PHONE });
    await tab.drop({ "long.lesson": lesson("Many words. ".repeat(150)) });
    await tab.shows("Many words.");
    await tab.settle();
    await checkStage(tab, 12);
    await tab.run(() => document.getElementById("story").focus());
    await tab.press("ArrowDown");
    await until(() => tab.run(() => document.getElementById("story").scrollTop > 0));
  },

  async "a lesson's text stays text, and runs in the direction of its language"(open) {
    const paragraphs = ["<img src=x> &amp; more", "S1 הוא המנהיג.", "هذا هو القائد."];
    const tab = await open();
    await tab.drop({ "mine.lesson": lesson(...paragraphs) });
    await tab.shows("more");
    assert.deepEqual(await tab.texts("#blocks p"), paragraphs);
    const directions = await tab.run(() => [...document.querySelectorAll("#blocks p")].map((node) => getComputedStyle(node).direction));
    assert.deepEqual(directions, ["ltr", "rtl", "rtl"]);
  },

  async "a translation of the card lasts while the picture moves"(open) {
    const tab = await open("#lesson/elect-a-leader", { isStill: false });
    const parts = "#card-title, #blocks .text, #card-buttons :first-child";
    await tab.run((query) => document.querySelectorAll(query).forEach((node) => (node.textContent = "übersetzt")), parts);
    await tab.press("j", "t", "l");
    await tab.shows("candidate");
    assert.deepEqual(new Set(await tab.texts(parts)), new Set(["übersetzt"]));
  },
};
