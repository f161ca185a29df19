// Runs the module off the main thread, so that a long command can be stopped and never freezes the page.
import { unpacked } from "./compressed.js";
import { instantiate } from "./module.js";

async function load(base64) {
  const response = new Response(unpacked(base64), { headers: { "Content-Type": "application/wasm" } });
  return instantiate(await WebAssembly.compileStreaming(response));
}

let supplyModule = null;
const loading = new Promise((resolve) => (supplyModule = resolve)).then(load);

// A string is the compressed module, and an array is a request. Requests can come first, while the page is still loading.
self.onmessage = async ({ data }) => {
  if (typeof data === "string") {
    supplyModule(data);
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
