import { decodeBase85 } from "./base85.js";

/** A stream of the bytes that Web/assemble.js has compressed and put into the page. */
export const unpacked = (text) => new Response(decodeBase85(text)).body.pipeThrough(new DecompressionStream("gzip"));
