// Writes the self-contained page to standard output.
//
// usage: node Web/assemble.js MODULE.wasm VERSION
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { recordFilm } from "./film.js";

const [modulePath, version] = process.argv.slice(2);
/** A multiple of four, so that each piece can be decoded alone. */
const PIECE_LENGTH = 128 * 1024;

function bundle(entry) {
  const options = ["--bundle", "--minify-whitespace", "--format=iife", "--log-level=warning"];
  const code = execFileSync("esbuild", [...options, entry], { encoding: "utf8" });
  if (/<\/script|<!--/i.test(code)) throw new Error(`${entry}: contains text that would end its script element`);
  return code;
}

const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const escaped = (text) => text.replace(/&/g, "&amp;").replace(/</g, "&lt;");

const packed = (bytes) => gzipSync(bytes, { level: 9 }).toString("base64");

/** A browser can paint and run scripts only between elements. Chromium reads plain text twice as fast as a script's. */
function inPieces(text) {
  const pieces = text.match(new RegExp(`.{1,${PIECE_LENGTH}}`, "g"));
  return pieces.map((piece) => `<span>${piece}</span>`).join("");
}

const moduleBytes = readFileSync(modulePath);
const script = bundle("Web/src/start.js");
const style = ["page", "stage", "lists", "play", "sheet", "timeline"].map((name) => readFileSync(`Web/${name}.css`, "utf8")).join("\n");
const parts = {
  script,
  style,
  version: escaped(version),
  worker: bundle("Web/src/worker.js"),
  module: inPieces(packed(moduleBytes)),
  example: escaped(readFileSync("Web/example.lesson", "utf8")),
  licences: escaped(["Web/notices.txt", "LICENSE"].map((path) => readFileSync(path, "utf8")).join("\n")),
  policy: [
    "default-src 'none'", `script-src ${hash(script)} 'wasm-unsafe-eval'`, `style-src ${hash(style)}`,
    "worker-src blob:", "img-src data:", "base-uri 'none'", "form-action 'none'",
  ].join("; "),
};
recordFilm(moduleBytes).then(({ frames, poster }) => {
  parts.film = packed(JSON.stringify(frames));
  parts.poster = JSON.stringify(poster).replace(/</g, "\\u003c");
  process.stdout.write(readFileSync("Web/page.html", "utf8").replace(/\{\{(\w+)\}\}/g, (_, name) => parts[name]));
});
