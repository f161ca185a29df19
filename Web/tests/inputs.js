// Inputs for the comparison with the native screen.

/** Numbers around the limits of 32 and 64 bits. */
const LARGE_NUMBERS = [
  "2147483647", "2147483648", "-2147483649", "4294967297", "9223372036854775807", "18446744073709551615", "99999999999999999999",
];

/** The largest term or index in a trace that the page reads. The terminal program goes further. */
const TRACE_NUMBER_MAX = 2 ** 29;

const withNumbers = (patterns, numbers) => patterns.flatMap((pattern) => numbers.map((number) => pattern.split("NUM").join(number)));
const withLargeNumbers = (patterns) => withNumbers(patterns, LARGE_NUMBERS);
const event = (fields) => `@raft {"node": 1, ${fields}}\n`;

const TERMS_AND_INDEXES = [
  '"event": "state", "role": "leader", "term": NUM', '"event": "state", "commit": NUM', '"event": "snapshot", "index": NUM, "term": 1',
  '"event": "log", "from": NUM, "entries": [{"term": NUM}]',
  '"event": "send", "id": 1, "to": 2, "type": "AppendEntries", "prevIndex": NUM, "entries": NUM',
].map(event);

/** Traces of one line that only the terminal program reads. */
export const OVERSIZED_TRACES = withNumbers(TERMS_AND_INDEXES.slice(0, -1), [TRACE_NUMBER_MAX + 1, 2 ** 31, 2 ** 32 + 1]);

export const LARGE_NUMBER_COMMANDS = withLargeNumbers([
  "goto NUM", "tick NUM", "step NUM", "play NUM", "deliver NUM", "drop NUM", "crash NUM", "propose NUM x", "compact 1 NUM", "compare 1 NUM",
  "delay 1 2 NUM", "expect committed NUM x", "expect term 1 NUM", "repeat NUM tick",
  "add NUM", "explain RNUM", "given term 1 NUM", "given log 1 tNUM", "given vote 1 NUM",
]);

/** The names and contents of files. */
export function largeNumberFiles() {
  const patterns = {
    "a.fastraft": [
      ...["seed", "nodes", "latency", "jitter", "election", "heartbeat"].map((setting) => `cluster ${setting}=NUM\ncampaign 1\nstep 20\n`),
      "cluster nodes=3\ncampaign 1\nsettle\nexpect applied 1 NUM\n", "cluster nodes=3\ngiven log 1 a tNUM\n",
    ],
    "a.lesson": ["# A\ncluster nodes=3\npage One\npoint index NUM\n| Text\n", "# A\ncluster nodes=3\npage One\n| {NUM|voters}\n"],
    "a.toml": ['inherits = "dark"\n[colors]\naccent = { indexed = NUM }\n'],
    "a.log": [
      event('"event": "send", "id": NUM, "to": NUM, "type": "AppendEntries"'),
      event('"event": "state", "term": 1, "time": 1') + event('"event": "state", "term": 2, "time": NUM'),
    ],
  };
  return [
    ...Object.entries(patterns).flatMap(([name, texts]) => withLargeNumbers(texts).map((text) => [name, text])),
    ...withNumbers(TERMS_AND_INDEXES, [TRACE_NUMBER_MAX]).map((text) => ["a.log", text]),
  ];
}

const PRINTABLE = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index));
const NAMED = ["Enter", "Escape", "Tab", "BackTab", "Backspace", "Delete", "ArrowUp", "ArrowDown", "ArrowLeft", "Home", "End", "PageDown"];
/** The keys that move a run along, so that the others meet many states. */
const COMMON = [..."llllllLLpPKXtjw", "Enter", "Enter", "Escape", "Escape"];
const TEXTS = ["é", "e\u0301", "日本", "👩‍👩‍👧", "\u202eabc", "<b>&amp;", '"a b"', "\\", "a\r\nb", "\u0000\u001b[2J"];
const COMMANDS = ["settle", "contend 2 a 3 b", "isolate 2", "heal", "add 6", "remove 2", "put 2 k v", "read 3 k", "theme light", "tour"];

/** Seeded random input. Each call of `next` has a key or a click, and sometimes something else before it. */
export class RandomInputs {
  constructor(seed, sizes) {
    this.state = seed;
    this.sizes = [...sizes, [81, 25], [40, 12]];
  }

  /** A whole number below `count`, from the generator Mulberry32. */
  below(count) {
    this.state = (this.state + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.state ^ (this.state >>> 15), this.state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) % count;
  }

  pick(choices) {
    return choices[this.below(choices.length)];
  }

  next(frame, areas) {
    return [...this.extra(frame), ...(this.below(5) === 0 ? this.click(frame, areas) : [["key", this.key()]])];
  }

  key() {
    const key = this.pick(this.pick([COMMON, COMMON, PRINTABLE, PRINTABLE, NAMED]));
    // Starting again would keep the runs short.
    return key === "Q" ? "q" : key;
  }

  click({ size, scene, dialog }, areas) {
    const names = [...JSON.stringify(dialog ?? scene).matchAll(/"target":"([^"]+)"/g)].map(([, name]) => name);
    if (dialog) names.push("beside", ...dialog.buttons.map(([name]) => name));
    if (names.length > 0 && this.below(4) > 0) return [["pick", this.pick(names)]];
    const [x, y, width, height] = areas.length > 0 && this.below(4) > 0 ? this.pick(areas) : [0, 0, ...size];
    const point = [x + this.below(Math.max(width, 1)), y + this.below(Math.max(height, 1))];
    const action = this.pick(["press", "press", "press", "press", "wheelUp", "wheelDown"]);
    const drag = action === "press" && this.below(8) === 0 ? [["mouse", "drag", this.below(size[0]), point[1]], ["mouse", "release"]] : [];
    return [["mouse", action, ...point], ...drag];
  }

  extra({ wake, controls, card, mode, layout, timeline }) {
    if (wake !== null && this.below(3) === 0) return [["wait", wake + this.below(200)]];
    if (mode === "typing" && this.below(8) === 0) return [[this.pick(["type", "paste"]), this.pick(TEXTS)]];
    const draw = this.below(100);
    if (draw === 0) return [["resize", ...this.pick(this.sizes)]];
    if (draw === 1 && timeline) {
      return [this.pick([["seek", this.below(timeline.last + 2)], ["control", "undo"], ["control", "startOver"]])];
    }
    if (draw === 1 && card) return [["page", this.below(card.pageCount + 2)]];
    if (draw <= 2) return [["command", this.pick(COMMANDS)]];
    const buttons = card ? [...controls, ...card.answers, ...card.buttons] : controls;
    const drawMax = layout === "play" ? 40 : 6;
    return draw <= drawMax && buttons.length > 0 ? [["control", this.pick(buttons)[0]]] : [];
  }
}
