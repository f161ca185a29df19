import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { until } from "../tab.js";

const PROGRAM = process.env.FASTRAFT_PROGRAM || ".build/debug/fastraft";
const fragmentOf = (link) => link.slice(link.indexOf("#"));
const pageNumber = async (tab) => parseInt((await tab.texts("#page-number"))[0]);

/** Presses the browser's Back or Forward button. */
async function travel(tab, steps) {
  await tab.run((count) => new Promise((done) => {
    addEventListener("popstate", () => done(), { once: true });
    history.go(count);
  }), steps);
  await tab.settle();
}

/** Opens the page with the storage that another release left behind. */
async function openWithStorage(open, areas, fragment) {
  const fill = (stored) => {
    for (const [area, values] of Object.entries(stored)) {
      window[area].clear();
      for (const [key, value] of Object.entries(values)) window[area].setItem(`fastraft ${location.pathname} ${key}`, value);
    }
  };
  const tab = await open(fragment);
  await tab.call("Page.addScriptToEvaluateOnNewDocument", { source: `(${fill})(${JSON.stringify(areas)})` });
  await tab.reload();
  return tab;
}

const releasedStorage = (commit) => Object.values(JSON.parse(readFileSync(`Tests/Compatibility/${commit}/browser-storage.json`)));
const savedSession = async (tab) => String((await tab.download(() => tab.menu("Save"))).bytes);

/** Opens the two states that every release has stored since 0.5. */
async function resumeLessonAndWork(open, [reading, working]) {
  const reader = await openWithStorage(open, reading, "#lesson/direct-commits/4");
  const fresh = await open("#lesson/direct-commits/4");
  assert.deepEqual([await pageNumber(reader), await reader.texts("#story")], [4, await fresh.texts("#story")]);
  await reader.press("O");
  await reader.shows("Contents: 1 of");
  assert.match(await savedSession(await openWithStorage(open, working, "#fast-commit")), /propose 3 kept\ncrash 5/);
}

/** Also opens the third state, which releases have stored since 0.6. */
async function resumeStagedWork(open, [reading, working, staged]) {
  await resumeLessonAndWork(open, [reading, working]);
  const saved = await savedSession(await openWithStorage(open, staged, ""));
  assert.match(saved, /^cluster .* share-commit[^]*\npropose 2 kept\n[^]*\nconfigure 5 direct=off\n[^]*\ncampaign 4\n/m);
}

export const cases = {
  async "the address and Copy link keep a lesson's page, which Page Down and Page Up turn"(open) {
    const tab = await open("#lesson/figure-8");
    await tab.press("PageDown", "PageDown", "PageDown", "PageUp");
    assert.deepEqual([await tab.hash(), await pageNumber(tab)], ["#lesson/figure-8/3", 3]);
    await tab.run(() => navigator.clipboard.writeText(""));
    await tab.menu("Copy link");
    const other = await open(fragmentOf(await until(() => tab.run(() => navigator.clipboard.readText()))));
    assert.deepEqual([await other.hash(), await other.texts("#story")], ["#lesson/figure-8/3", await tab.texts("#story")]);
    await other.press(".");
    assert.match(await other.link(), /#fastraft1\./);
  },

  async "the browser's Back and Forward stay in the course"(open) {
    const tab = await open();
    await tab.press("b", "PageDown");
    await tab.click("Lessons");
    await tab.touch(await tab.locate("Leader election"));
    await travel(tab, -1);
    await tab.shows("Contents: ");
    for (const page of [2, 1]) {
      await travel(tab, -1);
      assert.deepEqual([await tab.run(() => document.title), await pageNumber(tab)], ["Why consensus? – fastraft", page]);
    }
    await travel(tab, -1);
    await tab.shows("Start the lessons");
    await travel(tab, 4);
    assert.match((await tab.texts("#heading"))[0], /Leader election$/);
  },

  async "Back asks nothing, and the way to unsaved work survives a reload"(open) {
    const tab = await open("#lesson/reads");
    await tab.command("open fast-commit");
    await tab.press("G", "K");
    const position = await tab.position();
    await travel(tab, -1);
    await tab.reload();
    await tab.press("q");
    assert.deepEqual([await tab.hash(), await tab.position()], ["#fast-commit", position]);
  },

  async "the storage of release 0.4 still opens"(open) {
    const [reading, working] = Object.values(JSON.parse(readFileSync("Tests/Compatibility/0fb69db9/browser-storage.json")));
    const reader = await openWithStorage(open, reading, "#lesson/figure-8");
    const fresh = await open("#lesson/figure-8/5");
    assert.deepEqual([await pageNumber(reader), await reader.texts("#story")], [5, await fresh.texts("#story")]);
    await reader.press("O");
    await reader.shows("Contents: 1 of");
    await reader.click("×");
    await reader.menu("Theme");
    await until(async () => (await reader.texts("#spoken"))[0].includes("colorblind"));

    const reloaded = await openWithStorage(open, working, "#fast-commit");
    const returning = await openWithStorage(open, { ...working, sessionStorage: {} }, "");
    await returning.click("Resume");
    for (const tab of [reloaded, returning]) {
      assert.match(String((await tab.download(() => tab.menu("Save"))).bytes), /propose 3 kept\ncrash 5/);
    }
  },

  async "the storage of release 0.5 still opens"(open) {
    await resumeLessonAndWork(open, releasedStorage("a8df16e9"));
  },

  async "the storage of release 0.6 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("a613b046"));
  },

  async "the storage of release 0.7 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("849b64a3"));
  },

  async "the storage of release 0.8 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("58aa11c8"));
  },

  async "the storage of release 0.9 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("38823c13"));
  },

  async "the storage of release 0.10 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("0d19ddc9"));
  },

  async "the storage of release 0.13 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("322085bb"));
  },

  async "the storage of release 0.12 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("52a4ef73"));
  },

  async "the storage of release 0.11 still opens"(open) {
    await resumeStagedWork(open, releasedStorage("c9aaa4f1"));
  },

  async "links open lessons and scenarios, and the address follows the screen"(open) {
    const tab = await open("#lesson/what-is-a-log");
    assert.equal(await pageNumber(tab), 1);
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
      "#%3Cimg%20src=x%3Ey": 'unknown scenario "<img src=x>y" in the link; the contents list them all',
      "#fastraft1.AQMcY2x1c3Rlc": "the share token is incomplete or damaged; expected the whole token",
    };
    for (const [fragment, problem] of Object.entries(problems)) {
      const tab = await open(fragment);
      assert.deepEqual(await tab.problems(), [problem]);
      await tab.press("b");
      assert.equal(await tab.hash(), "#lesson/why-consensus");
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
    const tab = await open("#lesson/raft-in-ten-minutes");
    await tab.press("PageDown", "PageDown");
    await tab.reload();
    assert.equal(await pageNumber(tab), 3);
    const other = await open("", { context: tab.context });
    await other.press("O");
    assert.match(await other.text(), /Raft in ten minutes.*3(\/| of )\d/);
  },
};
