// Files in and out: the file chooser, dropping, downloads and the clipboard.
import { create, element, focusScreen } from "./dom.js";
import { showMessage, showProblem } from "./messages.js";

/** One byte more than the largest input, so that the module can report a file as too large without receiving all of it. */
const BYTES_MAX = (32 << 20) + 1;
/** Files up to this size are read even after that many bytes, so that one student's video does not hide the other hand-ins. */
const SMALL_BYTES_MAX = 1 << 20;

/** Returns a file's name and bytes, with a problem if it cannot be read. */
export async function readFile(file) {
  try {
    return { name: file.name, bytes: new Uint8Array(await file.slice(0, BYTES_MAX).arrayBuffer()) };
  } catch (error) {
    return { name: file.name, bytes: new Uint8Array(), problem: "cannot be read; if it is a folder, choose the files in it" };
  }
}

/** Returns the names and contents of the files, alternately. */
async function readFiles(files) {
  const fields = [];
  let total = 0;
  for (const file of files) {
    if (total >= BYTES_MAX && file.size > SMALL_BYTES_MAX) continue;
    const { name, bytes, problem } = await readFile(file);
    if (problem) showProblem(`${name}: ${problem}`);
    else fields.push(name, bytes);
    total += bytes.length;
  }
  return fields;
}

/** Calls `receive` with the names and contents of the files that the user chooses or drops, and with the files themselves. */
export function receiveFiles(receive) {
  const take = async (files) => {
    const fields = await readFiles(files.sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true })));
    if (fields.length > 0) receive(fields, files);
  };
  const chooser = element("chooser");
  chooser.addEventListener("change", () => {
    take([...chooser.files]);
    // Otherwise choosing the same file again would not count as a change.
    chooser.value = "";
  });
  const hasFiles = (event) => event.dataTransfer.types.includes("Files");
  document.addEventListener("dragover", (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    element("drop").hidden = false;
  });
  document.addEventListener("dragleave", (event) => {
    if (event.relatedTarget === null) element("drop").hidden = true;
  });
  document.addEventListener("drop", (event) => {
    element("drop").hidden = true;
    if (!hasFiles(event)) return;
    event.preventDefault();
    take([...event.dataTransfer.files]);
  });
}

export const chooseFiles = () => element("chooser").click();

export function download(name, contents) {
  // This type keeps browsers from adding .txt to the name.
  const address = URL.createObjectURL(new Blob([contents], { type: contents.type || "application/octet-stream" }));
  create("a", { href: address, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60000);
}

/** Copies by selecting, which also works on a site without HTTPS. */
function copySelected(text) {
  const field = document.body.appendChild(create("textarea", { value: text, className: "unseen", readOnly: true }));
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  focusScreen();
  return isCopied;
}

export async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch (error) {
    // Some browsers allow copying only during a click.
    if (copySelected(text)) return;
    showMessage("copy", "The browser did not allow copying the link.", { choices: { Copy: () => copySelected(text) } });
  }
}
