// Starts workers and gives them the module. That is the last and largest part of the page, so the browser may still be reading it.
import { element } from "./dom.js";

let address = null;
let prepared = null;

/** Sends each piece of the compressed module as soon as the browser has read it, and then an empty string. */
function sendModule(worker) {
  let sentCount = 0;
  const observer = new MutationObserver(sendNewPieces);

  function sendNewPieces() {
    const pieces = element("module")?.children ?? [];
    const isParsed = document.readyState !== "loading";
    // Until then, the last piece may be incomplete.
    const completeCount = isParsed ? pieces.length : pieces.length - 1;
    for (; sentCount < completeCount; sentCount++) worker.postMessage(pieces[sentCount].textContent);
    if (!isParsed) return;
    observer.disconnect();
    document.removeEventListener("readystatechange", sendNewPieces);
    worker.postMessage("");
  }

  observer.observe(document.body, { childList: true, subtree: true });
  document.addEventListener("readystatechange", sendNewPieces);
  sendNewPieces();
}

function startWorker() {
  address = address || URL.createObjectURL(new Blob([element("worker").textContent], { type: "text/javascript" }));
  const worker = new Worker(address);
  const failure = new Promise((resolve) => (worker.onerror = (event) => resolve(event.message || "The worker could not start.")));
  sendModule(worker);
  return { worker, failure };
}

/** Starts a worker before it is needed. */
export function prepareWorker() {
  prepared = startWorker();
}

/** Returns an unused `worker`, and a promise of the reason for its `failure`. */
export function takeWorker() {
  const taken = prepared ?? startWorker();
  prepared = null;
  return taken;
}
