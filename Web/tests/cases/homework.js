import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { until } from "../tab.js";

const PROGRAM = resolve(process.env.FASTRAFT_PROGRAM || ".build/debug/fastraft");
const LESSON = readFileSync("Web/example.lesson", "utf8").replace("Week 1", "Week <b>2</b>");
/** The commands that solve the task on each page. */
const SOLUTIONS = { 3: ["campaign 3", "settle"], 4: ["propose 2 x", "settle"] };

const says = (tab, selector, pattern) =>
  until(async () => pattern.test(await tab.texts(selector)), async () => `${pattern} in ${await tab.texts(selector)}`);

async function write(tab, text) {
  await tab.run(() => document.getElementById("editor-text").select());
  await tab.call("Input.insertText", { text });
}

async function makeCourse(tab) {
  await says(tab, "#editor-status", /claims hold/);
  await tab.click("Add to the course…");
  await says(tab, "#course-files code", /#lesson\/homework/);
  return tab.download(() => tab.click("Download the page"));
}

const bundledLesson = ({ bytes }) => JSON.parse(String(bytes).match(/<script id="course"[^>]*>(.*?)<\/script>/)[1]).files[0].text;

async function handIn(tab, name, pages) {
  for (const page of pages) {
    await tab.command(`lesson homework ${page}`);
    for (const line of SOLUTIONS[page]) await tab.command(line);
    await tab.reload();
  }
  await tab.click("Hand in");
  await tab.touch(await until(() => tab.centreOf("#name-field")));
  await tab.call("Input.insertText", { text: name });
  return tab.download(() => tab.press("Enter"));
}

export const cases = {
  async "homework is written, handed in and graded as in the terminal"(open, context) {
    const teacher = await open();
    await teacher.menu("Write a lesson…");
    await write(teacher, LESSON);
    const course = await makeCourse(teacher);
    const [page] = teacher.write({ [course.name]: course.bytes });

    const ada = await handIn(await open("#lesson/homework", { page }), "Ada <i>Ø</i>", [3, 4]);
    const ben = await handIn(await open("#lesson/homework", { page }), '=Ben, "B"', [4]);
    const cy = await handIn(await open("#lesson/homework", { page }), "Cy", [3]);
    const files = { [ada.name]: ada.bytes, [ben.name]: ben.bytes, [cy.name]: cy.bytes.subarray(0, -9) };
    await teacher.click("Close");
    await teacher.drop(files);
    await says(teacher, "#grades-status", /^3 hand-ins: 1 solved every task\. 1 could not/);
    assert.deepEqual(await teacher.texts("#grades-table bdi"), ["Ada <i>Ø</i>", '=Ben, "B"', "Cy"]);
    const csv = String((await teacher.download(() => teacher.click("Download CSV"))).bytes);
    assert.deepEqual(csv.split("\r\n"), [
      "\ufeffStudent,Replace the leader (page 3),Commit a value (page 4),Solved,Identical to,ID,File,Notes",
      "Ada <i>Ø</i>,solved,solved,2,,,hand-in-Ada-i-Ø-i.txt,",
      '"\'=Ben, ""B""",no-attempt,solved,1,,,hand-in-Ben-B.txt,',
      'Cy,unusable,unusable,0,,,hand-in-Cy.txt,"unusable: the share token is incomplete or damaged; expected the whole token"',
      "",
    ]);
    await teacher.click("✓ Solved");
    await says(teacher, "#messages span", /^Ada <i>Ø<\/i> solved page 3/);
    await teacher.shows("S3 is elected leader");
    await teacher.click("Back to the grades");

    if (!existsSync(PROGRAM)) return context.skip(`${PROGRAM} is missing, so the terminal's marks were not compared`);
    teacher.write({ "homework.lesson": LESSON });
    const terminal = spawnSync(PROGRAM, ["lesson", "homework.lesson", "--grade", ...Object.keys(files), "--csv"], { cwd: teacher.folder });
    assert.deepEqual([String(terminal.stdout), terminal.status], [csv, 2]);
  },

  async "a draft shows its error by line, and survives a reload"(open) {
    const tab = await open();
    await tab.menu("Write a lesson…");
    await says(tab, "#editor-preview h3", /4\. Commit a value/);
    assert.deepEqual(await tab.texts("#editor-problems p"), []);
    await write(tab, LESSON.replace("campaign 1", "campain 1"));
    await tab.reload();
    await tab.menu("Write a lesson…");
    await says(tab, "#editor-problems", /^Line 9 .*"campaign"/);
    await tab.click("Line 9");
    await tab.call("Input.insertText", { text: "campaign 1" });
    await says(tab, "#editor-preview h2", /^Week <b>2<\/b>/);
    await tab.click("Try it");
    await until(() => tab.run(() => document.title.startsWith("Week <b>2</b>")));
  },

  async "a course has solutions only if the teacher asks"(open) {
    const tab = await open();
    await tab.menu("Write a lesson…");
    assert.doesNotMatch(bundledLesson(await makeCourse(tab)), /campaign 3|propose 2 x/);
    await tab.run(() => document.getElementById("course-solutions").click());
    assert.match(bundledLesson(await tab.download(() => tab.click("Download the page"))), /campaign 3/);
  },

  async "a class's table is graded by row, beside files that are not hand-ins"(open) {
    const tab = await open("#lesson/elect-a-leader");
    await tab.command("campaign 3");
    const wrong = await tab.link();
    await tab.command("step 8");
    const right = await tab.link();
    const rows = Array.from({ length: 300 }, (_, row) => `Student ${row};${row % 3 === 0 ? wrong : right}\r\n`);
    const files = { "a.png": await tab.screenshot(), "class.csv": `Name;Answer\r\n${rows.join("")}` };
    await tab.drop(files);
    await says(tab, "#grades-status", /^301 hand-ins: 200 solved every task\. 1 could not .* same moves/);
    await says(tab, "#grades-status", /class\.csv: the names are from the column "Name"\.$/);
    await tab.drop({ ...files, "late.fastraft": "cluster nodes=5 seed=7 classic drop-when-down\ncampaign 3\nstep 8\n" });
    await says(tab, "#grades-status", /^302 hand-ins: 201 solved/);
  },
};
