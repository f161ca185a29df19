import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { until } from "../tab.js";

const PROGRAM = process.env.FASTRAFT_PROGRAM || ".build/debug/fastraft";
const fragmentOf = (link) => link.slice(link.indexOf("#"));

export const cases = {
  async "links open lessons and scenarios, and the address follows the screen"(open) {
    const tab = await open("#lesson/what-is-a-log");
    await tab.shows("A replicated log");
    assert.equal(await tab.run(() => document.title), "What is a log? – fastraft");
    await tab.run(() => (location.hash = "#Fast-Commit"));
    await until(() => tab.run(() => location.hash === "#fast-commit"));
    await tab.command("lesson reads");
    assert.equal(await tab.run(() => location.hash), "#lesson/reads");
  },

  async "a copied link opens the same state"(open) {
    const tab = await open();
    await tab.press("p", "Enter", "l", "l", "K", "h");
    const link = await tab.link();
    const other = await open(fragmentOf(link));
    assert.deepEqual([await other.position(), await other.link()], [await tab.position(), link]);
  },

  async "tokens move between the page and the terminal program"(open, context) {
    if (!existsSync(PROGRAM)) return context.skip(`${PROGRAM} is missing`);
    const share = (source) => execFileSync(PROGRAM, ["share", source], { encoding: "utf8" }).match(/fastraft1\.\S+/)[0];
    const token = share("contention");
    const tab = await open(`#${token}`);
    assert.equal(fragmentOf(await tab.link()), `#${token}`);
    await tab.press("K", "t", "l");
    const link = await tab.link();
    return assert.equal(`#${share(link)}`, fragmentOf(link));
  },

  async "a bad link gets one clear error, and the page still works"(open) {
    const problems = {
      "#lesson/leader-electon": 'unknown lesson "leader-electon" in the link; did you mean "leader-election"?',
      "#%3Cimg%20src=x%3Ey": 'unknown scenario "<img src=x>y" in the link; the gallery lists them all',
      "#fastraft1.AQMcY2x1c3Rlc": "the share token is incomplete or damaged; expected the whole token",
    };
    for (const [fragment, problem] of Object.entries(problems)) {
      const tab = await open(fragment);
      assert.deepEqual(await tab.problems(), [problem]);
      await tab.press("b");
      await tab.shows("A replicated log");
      assert.deepEqual(await tab.texts("#messages span"), []);
    }
  },

  async "unsaved work survives a reload, and is offered in a new tab"(open) {
    const tab = await open("#contention");
    await tab.press("G", "K", "u", "p", "Enter", "l", "l", "h");
    const [position, link] = [await tab.position(), await tab.link()];
    await tab.reload();
    assert.deepEqual([await tab.position(), await tab.link()], [position, link]);
    const other = await open("", { context: tab.context });
    await other.click("Resume");
    assert.equal(await other.link(), link);
  },

  async "a lesson's page and the progress survive a reload"(open) {
    const tab = await open("#lesson/what-is-a-log");
    await tab.press("L", "L");
    await tab.reload();
    await tab.shows("Storing values");
    const other = await open("", { context: tab.context });
    await other.press("O");
    assert.match(await other.text(), /what-is-a-log +3\/\d/);
  },
};
