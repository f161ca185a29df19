// Writes the self-contained page to standard output.
//
// usage: node Web/assemble.js MODULE.wasm VERSION [--debug]
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { recordFilm } from "./film.js";
import { snapshot } from "./snapshot.js";
import { encodeBase85 } from "./src/base85.js";

const [modulePath, version, option] = process.argv.slice(2);
/** A multiple of five, so that each piece can be decoded alone. */
const PIECE_LENGTH = 125 * 1024;

function bundle(entry) {
  const options = ["--bundle", "--minify-whitespace", "--format=iife", "--log-level=warning"];
  const code = execFileSync("esbuild", [...options, entry], { encoding: "utf8" });
  if (/<\/script|<!--/i.test(code)) throw new Error(`${entry}: contains text that would end its script element`);
  return code;
}

const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const escaped = (text) => text.replace(/&/g, "&amp;").replace(/</g, "&lt;");

const packed = (bytes) => encodeBase85(gzipSync(bytes, { level: 9 }));

/** Zopfli writes the same format about 4% shorter, but is too slow for the large debug module. */
function tightlyPacked(bytes) {
  // It reads only files.
  const folder = mkdtempSync(join(tmpdir(), "fastraft-"));
  const path = join(folder, "fastraft.wasm");
  try {
    writeFileSync(path, bytes);
    return encodeBase85(execFileSync("zopfli", ["--i5", "-c", path], { maxBuffer: Infinity }));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** A browser can paint and run scripts only between elements. Chromium reads plain text twice as fast as a script's. */
function inPieces(text) {
  const pieces = text.match(new RegExp(`.{1,${PIECE_LENGTH}}`, "g"));
  return pieces.map((piece) => `<span>${piece}</span>`).join("");
}

const script = bundle("Web/src/start.js");
const style = ["page", "stage", "lists", "play", "sheet", "timeline"].map((name) => readFileSync(`Web/${name}.css`, "utf8")).join("\n");
const parts = {
  script,
  style,
  version: escaped(version),
  worker: bundle("Web/src/worker.js"),
  example: escaped(readFileSync("Web/example.lesson", "utf8")),
  licences: escaped(["Web/notices.txt", "LICENSE"].map((path) => readFileSync(path, "utf8")).join("\n")),
  policy: [
    "default-src 'none'", `script-src ${hash(script)} 'wasm-unsafe-eval'`, `style-src ${hash(style)}`,
    "worker-src blob:", "img-src data:", "base-uri 'none'", "form-action 'none'",
  ].join("; "),
};
snapshot(readFileSync(modulePath)).then(async (moduleBytes) => {
  const { frames, poster } = await recordFilm(moduleBytes);
  parts.module = inPieces(option === "--debug" ? packed(moduleBytes) : tightlyPacked(moduleBytes));
  parts.film = packed(JSON.stringify(frames));
  parts.poster = JSON.stringify(poster).replace(/</g, "\\u003c");
  process.stdout.write(readFileSync("Web/page.html", "utf8").replace(/\{\{(\w+)\}\}/g, (_, name) => parts[name]));
});
