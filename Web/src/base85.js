// Writes four bytes as five characters, which is 6% shorter than Base64. HTML escapes none of these characters.
const DIGITS = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?_,;()[]|~@%$#";
const VALUES = new Uint8Array(128);
for (let value = 0; value < DIGITS.length; value++) VALUES[DIGITS.charCodeAt(value)] = value;

/** A last group that is short of some bytes is short of as many characters. */
export function encodeBase85(bytes) {
  const groupCount = Math.ceil(bytes.length / 4);
  const padded = new Uint8Array(4 * groupCount);
  padded.set(bytes);
  const words = new DataView(padded.buffer);
  const codes = new Uint8Array(5 * groupCount);
  for (let group = 0; group < groupCount; group++) {
    let word = words.getUint32(4 * group);
    for (let place = 4; place >= 0; place--) {
      codes[5 * group + place] = DIGITS.charCodeAt(word % 85);
      word = Math.floor(word / 85);
    }
  }
  return new TextDecoder().decode(codes.subarray(0, bytes.length + groupCount));
}

/** The loop over a group is written out, because this delays the page's start. */
function decodeGroups(codes, values, words) {
  for (let start = 0, offset = 0; start < codes.length; start += 5, offset += 4) {
    let word = values[codes[start]] * 85 + values[codes[start + 1]];
    word = word * 85 + values[codes[start + 2]];
    word = word * 85 + values[codes[start + 3]];
    words.setInt32(offset, (Math.imul(word, 85) + values[codes[start + 4]]) | 0);
  }
}

export function decodeBase85(text) {
  const groupCount = Math.ceil(text.length / 5);
  const codes = new Uint8Array(5 * groupCount);
  new TextEncoder().encodeInto(text, codes);
  // The highest digit makes up for the characters that were cut off.
  codes.fill(DIGITS.charCodeAt(84), text.length);
  const words = new DataView(new ArrayBuffer(4 * groupCount));
  decodeGroups(codes, VALUES, words);
  return new Uint8Array(words.buffer, 0, text.length - groupCount);
}
