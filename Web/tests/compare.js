// Sends the same requests to the WebAssembly module and to the native screen, and fails at the first response that differs or traps.
//
// usage: node Web/tests/compare.js [--sample] MODULE.wasm NATIVE-PAGE [INPUTS [FIRST-SEED]]
//
// With --sample, it takes only some of the scenarios, lessons and large numbers, and fewer random inputs.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { cpus } from "node:os";
import { createInterface } from "node:readline";
import { snapshot } from "../snapshot.js";
import { encodeFields, instantiate } from "../src/module.js";
import { LARGE_NUMBER_COMMANDS, largeNumberFiles, OVERSIZED_TRACES, RandomInputs } from "./inputs.js";

const isSample = process.argv[2] === "--sample";
const [modulePath, nativePath, inputCount = isSample ? 500 : 20000, firstSeed = 1] = process.argv.slice(isSample ? 3 : 2);
if (!nativePath) {
  console.error("usage: node Web/tests/compare.js [--sample] MODULE.wasm NATIVE-PAGE [INPUTS [FIRST-SEED]]");
  process.exit(2);
}
const compiled = snapshot(readFileSync(modulePath)).then(WebAssembly.compile);
const SIZES = [[80, 24], [108, 30], [120, 36], [160, 44]];
const STAGE_SIZES = [[44, 18], [70, 12], [64, 30], [126, 24]];
const INPUTS_PER_SEED = 250;
/** It is coprime to the lengths of the lists of sizes and of large numbers, so that a sample has each of them. */
const SAMPLE_STRIDE = 11;
let frameCount = 0;

const sampled = (cases) => [...cases].filter((_, index) => !isSample || index % SAMPLE_STRIDE === 0);

/** Runs `act` on as many cases at once as there are cores. Each case has its own native screen, which is a process. */
async function inParallel(cases, act) {
  const waiting = [...cases];
  await Promise.all(cpus().map(async () => {
    while (waiting.length > 0) await act(waiting.shift());
  }));
}

/** The two screens, in step. */
class Pair {
  async start(size) {
    this.respond = await instantiate(await compiled);
    this.native = spawn(nativePath, { stdio: ["pipe", "pipe", "inherit"] });
    this.lines = createInterface({ input: this.native.stdout })[Symbol.asyncIterator]();
    this.requests = [];
    this.areas = [];
    this.work = "";
    this.scene = {};
    await this.send("resize", ...size);
  }

  async send(verb, ...values) {
    const fields = [verb, verb === "wait" ? values.pop() : 0, ...values];
    this.requests.push(JSON.stringify(fields).slice(0, 100));
    this.native.stdin.write(encodeFields([encodeFields(fields)]));
    const own = this.respond(fields);
    const { value: native = "(it has crashed)" } = await this.lines.next();
    if (own !== native) {
      const start = Math.max(0, own.split("").findIndex((unit, index) => unit !== native[index]) - 150);
      throw new Error(`the responses differ\nmodule: ${own.substr(start, 400)}\nnative: ${native.substr(start, 400)}`);
    }
    const response = JSON.parse(own);
    if (response.rows) [this.frame, frameCount] = [response, frameCount + 1];
    for (const name of ["card", "scene", "dialog"]) if (name in response) this[name] = response[name];
    this.areas = response.areas || this.areas;
    for (const [name, text] of response.effects) this.work = { newWork: text, moreWork: this.work + text }[name] || this.work;
    return response;
  }

  /** Returns the values of the effects with this name that a request causes. */
  async effects(name, ...request) {
    return (await this.send(...request)).effects.filter(([other]) => other === name).map((effect) => effect.slice(1));
  }

  /** Returns the downloads of a command. A long export takes several frames. */
  async downloads(command) {
    let response = await this.send("command", command);
    const found = () => response.effects.filter(([name]) => name === "download").map((effect) => effect.slice(1));
    while (found().length === 0 && response.wake !== null) response = await this.send("wait", response.wake);
    return found();
  }

  async open(...request) {
    assert.deepEqual(await this.effects("problem", ...request), []);
  }

  /** Presses a key until it no longer changes the place. */
  async repeat(key, countMax) {
    for (let count = 0, before = null; count < countMax && before !== String(this.frame.place); count++) {
      before = String(this.frame.place);
      await this.send("key", key);
    }
  }

  /** Steps through a lesson until it ends or leads on to the next one. In an exercise, it asks for a hint and watches the solution. */
  async readLesson() {
    const position = () => String([this.frame.place[4], this.frame.place[5]]);
    const [, name] = this.frame.place;
    for (const seen = new Set(); this.card && this.frame.place[1] === name && !seen.has(position());) {
      seen.add(position());
      assert.ok(seen.size < 2000, "the lesson does not end");
      if (!this.card.blocks.some(([kind]) => kind === "goal")) {
        await this.send("key", "l");
        continue;
      }
      await this.send("key", "z");
      let { wake } = await this.send("key", "!");
      for (let count = 0; wake !== null && count < 2000; count++) ({ wake } = await this.send("wait", wake));
      await this.send("key", "Enter");
    }
  }

  async look(keys) {
    for (const key of keys) for (const name of [key, "Escape"]) await this.send("key", name);
  }
}

async function compare(name, size, act) {
  const pair = new Pair();
  try {
    await pair.start(size);
    await act(pair);
  } catch (error) {
    console.error(`${name}, request ${pair.requests.length}: ${error.stack}\nThe last requests:\n${pair.requests.slice(-12).join("\n")}`);
    process.exitCode = 1;
  }
  pair.native.stdin.end();
}

function builtIn(folder, ending) {
  const names = readdirSync(new URL(`../../Sources/Course/${folder}`, import.meta.url)).filter((name) => name.endsWith(ending));
  assert.ok(names.length > 0, `${folder} has no ${ending} files`);
  return names.map((name) => name.slice(0, -ending.length)).sort();
}

const scenarios = builtIn("Scenarios", ".fastraft");
const lessons = builtIn("Lessons", ".lesson");

async function compareBuiltIn() {
  await inParallel(sampled(scenarios.entries()), async ([number, name]) => {
    await compare(name, SIZES[number % SIZES.length], async (pair) => {
      await pair.send("view", number % 2 === 0 ? "panes" : "stage");
      await pair.open("link", name);
      await pair.send("key", "G");
      const [, , , , eventCount] = pair.frame.place;
      await pair.look("wWRiy");
      await pair.send("key", "g");
      await pair.repeat("l", eventCount);
    });
  });
  await inParallel(sampled(lessons.entries()), async ([number, name]) => {
    await compare(name, STAGE_SIZES[number % STAGE_SIZES.length], async (pair) => {
      await pair.open("link", `lesson/${name}`);
      await pair.readLesson();
    });
  });
}

/** Returns the text of the trace. */
async function compareExportsAndTrace() {
  let trace = null;
  await compare("exports", SIZES[2], async (pair) => {
    await pair.open("link", "break-m4");
    [[, trace]] = await pair.downloads("export trace run.log");
    await pair.open("link", "fast-commit");
    await pair.send("key", "G");
    const formats = ["jsonl", "shiviz", "mermaid", "html", "html race", "asciicast", "svg", "svg messages", "text", "animation request"];
    for (const command of ["save", ...formats.map((format) => `export ${format}`)]) {
      assert.equal((await pair.downloads(`${command} file`)).length, 1);
    }
  });
  await compare("a trace", SIZES[2], async (pair) => {
    await pair.open("open", "run.log", trace);
    await pair.look("wi");
    await pair.send("key", "g");
    await pair.repeat("l", 10000);
  });
  return trace;
}

async function compareLargeNumbers() {
  await compare("large numbers", SIZES[0], async (pair) => {
    for (const command of sampled(LARGE_NUMBER_COMMANDS)) {
      await pair.send("key", "Q");
      await pair.send("command", command);
      await pair.look("l");
    }
    for (const file of sampled(largeNumberFiles())) {
      await pair.send("key", "Q");
      await pair.send("open", ...file);
      await pair.look("Gw");
    }
    for (const text of OVERSIZED_TRACES) {
      const [[, problem]] = JSON.parse(pair.respond(["open", 0, "a.log", text])).effects.filter(([name]) => name === "problem");
      assert.match(problem, /^a\.log:1: "\w+" must be a whole number below 2\^29$/);
    }
  });
}

async function compareRandom(trace) {
  const seeds = Array.from({ length: Math.ceil(inputCount / INPUTS_PER_SEED) }, (_, index) => Number(firstSeed) + index);
  await inParallel(seeds, async (seed) => {
    const random = new RandomInputs(seed, [...SIZES, ...STAGE_SIZES]);
    await compare(`seed ${seed}`, random.pick(SIZES), async (pair) => {
      await pair.send("system", random.pick(["light", "dark"]), random.pick(["motion", "still"]));
      await pair.send("view", seed % 2 === 0 ? "panes" : "stage");
      await pair.open(...random.pick([
        ["link", ""], ["link", ""], ["link", random.pick(scenarios)], ["link", `lesson/${random.pick(lessons)}`],
        ["open", "run.log", trace],
      ]));
      for (let count = 0; count < INPUTS_PER_SEED; count++) {
        const { frame, card, scene, dialog } = pair;
        for (const request of random.next({ ...frame, card, scene, dialog }, pair.areas)) await pair.send(...request);
      }
      // Whatever the inputs led to must survive a reload, which starts a new screen.
      const links = await pair.effects("copy", "action", "share");
      const { work, frame: { place } } = pair;
      pair.native.stdin.end();
      await pair.start(SIZES[0]);
      if (place[0] === "trace") await pair.open("open", "run.log", trace);
      await pair.open("restore", work, ...place);
      // A lesson's page comes back at the end of its movement.
      if (String(links).includes("#lesson/")) place[4] = Math.max(place[4], pair.frame.place[4]);
      assert.deepEqual([pair.frame.place, await pair.effects("copy", "action", "share")], [place, links]);
    });
  });
}

async function main() {
  await compareBuiltIn();
  await compareLargeNumbers();
  await compareRandom(await compareExportsAndTrace());
  if (process.exitCode) return;
  console.log(`${frameCount} frames are equal: ${sampled(scenarios).length} scenarios, ${sampled(lessons).length} lessons, a trace, `
    + `the exports, large numbers and ${inputCount} random keys and clicks`);
}

main();
