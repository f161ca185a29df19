// Runs the module off the main thread, so that a long command can be stopped and never freezes the page.
import { instantiate } from "./module.js";

function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

async function load(base64) {
  const stream = new Response(decodeBase64(base64)).body.pipeThrough(new DecompressionStream("gzip"));
  return instantiate(await WebAssembly.compileStreaming(new Response(stream, { headers: { "Content-Type": "application/wasm" } })));
}

let loading = null;

// The first message is the compressed module. Every later one is a request.
self.onmessage = async ({ data }) => {
  if (!loading) {
    loading = load(data);
    return;
  }
  let respond = null;
  try {
    respond = await loading;
    self.postMessage({ response: respond(data) });
  } catch (error) {
    self.postMessage({ failure: String(error), hasLoaded: respond !== null });
  }
};
