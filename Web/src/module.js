// Calls the WebAssembly module. Sources/Apps/WebScreen/Request.swift describes the requests.

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Encodes strings, numbers and byte arrays, each after its length. */
export function encodeFields(fields) {
  const parts = fields.map((field) => (field instanceof Uint8Array ? field : encoder.encode(String(field))));
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + 4 + part.length, 0));
  const view = new DataView(bytes.buffer);
  let offset = 0;
  for (const part of parts) {
    view.setUint32(offset, part.length, true);
    bytes.set(part, offset + 4);
    offset += 4 + part.length;
  }
  return bytes;
}

/** Starts a compiled module. Returns a function that takes a request's fields and returns the response as JSON text. */
export async function instantiate(module) {
  const printed = [];
  const { exports } = await WebAssembly.instantiate(module, { env: { putchar: (byte) => printed.push(byte) } });
  const respond = (fields) => {
    const request = encodeFields(fields);
    try {
      // Memory can grow during a call, so take its buffer afterwards.
      const input = exports.fastraft_request(request.length);
      new Uint8Array(exports.memory.buffer).set(request, input);
      const output = exports.fastraft_respond();
      return decoder.decode(new Uint8Array(exports.memory.buffer, output, exports.fastraft_response_size()));
    } catch (error) {
      error.message = `${error.message}\n${decoder.decode(Uint8Array.from(printed))}`.trim();
      throw error;
    }
  };
  respond.memory = exports.memory;
  return respond;
}
