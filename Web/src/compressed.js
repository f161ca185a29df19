export function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

/** A stream of the bytes that Web/assemble.js has compressed and put into the page. */
export const unpacked = (base64) => new Response(decodeBase64(base64)).body.pipeThrough(new DecompressionStream("gzip"));
