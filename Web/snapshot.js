// Runs the module's start-up while the page is built, so that a browser need neither compile nor run that code.
import { Buffer } from "node:buffer";
import { instantiate } from "./src/module.js";

const HEADER_BYTES = 8;
const PAGE_BYTES = 1 << 16;
const SECTIONS = { memory: 5, data: 11, dataCount: 12 };
const I32_CONST = 0x41;
const END = 0x0b;

/** Encodes a number below 2³¹ as LEB128. At the full five bytes, it is valid as both signed and unsigned. */
function encodeNumber(number) {
  const low = [0, 7, 14, 21].map((shift) => ((number >> shift) & 0x7f) | 0x80);
  return [...low, number >> 28];
}

function decodeNumber(bytes, start) {
  let number = 0;
  for (let offset = start; ; offset++) {
    number += (bytes[offset] & 0x7f) * 128 ** (offset - start);
    if (bytes[offset] < 0x80) return { number, end: offset + 1 };
  }
}

function* sectionsOf(module) {
  let start = HEADER_BYTES;
  while (start < module.length) {
    const { number: length, end } = decodeNumber(module, start + 1);
    yield { id: module[start], body: module.subarray(end, end + length) };
    start = end + length;
  }
}

/** The section has a count, a flag, the first size and the largest size. */
function resizedMemory(section, memory) {
  const { end } = decodeNumber(section, 2);
  return Buffer.from([...section.subarray(0, 2), ...encodeNumber(memory.length / PAGE_BYTES), ...section.subarray(end)]);
}

/** One segment with all of the memory above the stack. The first of the linker's segments starts there. */
function replacedData(section, memory) {
  const { end: firstSegment } = decodeNumber(section, 0);
  const { number: start } = decodeNumber(section, firstSegment + 2);
  const bytes = memory.subarray(start, memory.findLastIndex((byte) => byte !== 0) + 1);
  const header = [1, 0, I32_CONST, ...encodeNumber(start), END, ...encodeNumber(bytes.length)];
  return Buffer.concat([Buffer.from(header), bytes]);
}

/** Returns a module that starts with its screen already made. The stack pointer is its only global, and each call restores that. */
export async function snapshot(module) {
  const respond = await instantiate(await WebAssembly.compile(module));
  // A malformed request makes the screen and changes nothing.
  respond([]);
  const memory = new Uint8Array(respond.memory.buffer);
  const parts = [module.subarray(0, HEADER_BYTES)];
  for (const section of sectionsOf(module)) {
    let { body } = section;
    if (section.id === SECTIONS.memory) body = resizedMemory(body, memory);
    if (section.id === SECTIONS.data) body = replacedData(body, memory);
    if (section.id === SECTIONS.dataCount) body = Buffer.from([1]);
    parts.push(Buffer.from([section.id, ...encodeNumber(body.length)]), body);
  }
  return Buffer.concat(parts);
}
