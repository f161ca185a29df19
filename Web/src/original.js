/** The page before any script has changed it. It lacks the module, which the browser has yet to read. */
export const original = document.documentElement.cloneNode(true);
