import assert from "node:assert/strict";
import { until } from "../tab.js";

const SCENARIO = "# Three </script> nodes\ncluster nodes=3 seed=1\ncampaign 1\nsettle\n";
const lesson = (title) => `# ${title}\nteaches <b>counting</b>\ncluster nodes=3\npage Counting\n| There are {three|voters} nodes.\n`;
const TRACE = [1, 2].map((node) => `@raft {"node": ${node}, "event": "state", "role": "leader", "term": 1}\n`).join("");

export const cases = {
  async "dropped and chosen files open"(open) {
    const tab = await open();
    await tab.drop({ "My run.fastraft": Buffer.from(`\ufeff${SCENARIO.replace(/\n/g, "\r\n")}`, "utf16le") });
    await tab.shows("Three </script> nodes");
    await tab.choose("Open…", { "week 1.txt": lesson("Week one") });
    await tab.shows("There are three nodes.");
    await tab.drop({ "paper.toml": 'inherits = "light"\n[colors]\npaper = "#FDF6E3"\n[roles]\ntext = { background = "paper" }\n' });
    await tab.shows("Opened the theme paper");
    await tab.reload();
    await tab.shows("There are three nodes.");
    assert.equal(await tab.run(() => getComputedStyle(document.body).backgroundColor), "rgb(253, 246, 227)");
    await tab.drop({ "run.log": TRACE });
    await tab.shows("violates a rule");
    await tab.press("h");
    await tab.reload();
    assert.deepEqual(await tab.position(), [1, 2]);
  },

  async "a bad file gets one clear error, and nothing is lost"(open) {
    const tab = await open();
    await tab.press("K");
    const position = await tab.position();
    const notText = /^photo\.png: not a text file \(if it is one, save it as UTF-8\); expected a scenario, a lesson, a theme or a trace$/;
    const files = [
      ["typo.fastraft", "cluster nodes=3\ncampain 1\n", /^typo\.fastraft:2: .*campaign/],
      ["large.fastraft", "cluster nodes=3\ntick 4294967297\n", /^large\.fastraft:2: .*100000/],
      ["false.lesson", lesson("False").replace("three|", "four|"), /^false\.lesson:5: /],
      ["photo.png", await tab.screenshot(), notText],
      ["node.frlog", "", /needs the terminal program: fastraft open node\.frlog$/],
      ["quiet.log", "ok\n", /^quiet\.log: .*no trace events/],
    ];
    for (const [name, contents, problem] of files) {
      await tab.drop({ [name]: contents });
      const problems = await tab.problems();
      assert.equal(problems.length, 1);
      assert.match(problems[0], problem);
      await tab.click("Close");
    }
    assert.deepEqual(await tab.position(), position);
    await tab.command("pause 1");
    await tab.shows("needs a live cluster and the terminal program");
  },

  async "saving, exporting and the picture are downloads"(open) {
    const tab = await open();
    await tab.press("p", "Enter", "L");
    const saved = await tab.download(() => tab.click("Save"));
    assert.equal(saved.name, "run.fastraft");
    const exported = await tab.download(() => tab.command("export html ../runs/mine.html"));
    assert.deepEqual([exported.name, exported.bytes.toString("utf8", 0, 15).toLowerCase()], ["mine.html", "<!doctype html>"]);
    const [{ name, bytes }, rows] = [await tab.download(() => tab.click("Picture")), await tab.rows()];
    assert.deepEqual([name, bytes.toString("latin1", 1, 4)], ["fastraft.png", "PNG"]);
    assert.deepEqual([bytes.readUInt32BE(16), bytes.readUInt32BE(20)], [rows[0].length * 18, rows.length * 36]);
    const other = await open();
    await other.drop({ [saved.name]: saved.bytes });
    await other.shows("chooses ‘x’");
    assert.equal(await other.link(), await tab.link());
  },

  async "a teacher's course comes first in a copy of the page"(open) {
    const tab = await open();
    await tab.click("Make a course…");
    await tab.run(() => (document.getElementById("course-title").value = "CS </title> 101"));
    await tab.choose("Add files…",
      { "week-10.lesson": lesson("Ten"), "week-2.lesson": lesson("Two"), "x.fastraft": SCENARIO, "y.fastraft": "crash 77\n" });
    await until(async () => (await tab.texts("#course-files code")).length === 3);
    assert.deepEqual(await tab.texts("#course-files code"), ["#lesson/week-2", "#lesson/week-10", "#x"]);
    assert.match((await tab.texts("#course-problems"))[0], /^y\.fastraft:1: /);
    const { name, bytes } = await tab.download(() => tab.click("Download the page"));
    const [page] = tab.write({ [name]: bytes });

    const student = await open("", { page });
    assert.equal(await student.run(() => document.title), "CS </title> 101");
    assert.match(await student.text(), /Your course.*\n.*Two.*\n.*Ten.*\n.*Three <\/script> nodes.*\n.*Start here/);
    await student.press("Enter");
    await student.shows("Next: Ten");
    await (await open("#x", { page })).shows("Three </script> nodes");
  },
};
