// Runs the module off the main thread, so that a long command can be stopped and never freezes the page.
import { decodeBase85 } from "./base85.js";
import { instantiate } from "./module.js";

/** Takes the pieces of the compressed module. They are unpacked and compiled while the browser is still reading the page. */
let pieces = null;

async function load() {
  const packed = new ReadableStream({ start: (controller) => (pieces = controller) });
  const response = new Response(packed.pipeThrough(new DecompressionStream("gzip")), { headers: { "Content-Type": "application/wasm" } });
  return instantiate(await WebAssembly.compileStreaming(response));
}

const loading = load();
// A failure is reported in answer to the first request.
loading.catch(() => {});

// A string is a piece of the module, or its end if empty, and an array is a request. Requests can come first.
self.onmessage = async ({ data }) => {
  let respond = null;
  try {
    if (data === "") return pieces.close();
    if (typeof data === "string") return pieces.enqueue(decodeBase85(data));
    respond = await loading;
    self.postMessage({ response: respond(data) });
  } catch (error) {
    self.postMessage({ failure: String(error), hasLoaded: respond !== null });
  }
};
