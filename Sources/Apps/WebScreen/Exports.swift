// The functions that the WebAssembly module exports. In a module of their own, the compiler would optimize the whole screen once more.

/// The WebAssembly module's state. The module has one thread.
private enum Instance {
  nonisolated(unsafe) static var screen = WebScreen()
  /// Holds the request while the page writes it, and then the response while the page reads it.
  nonisolated(unsafe) private(set) static var buffer: UnsafeMutableBufferPointer<UInt8> = .allocate(capacity: 0)

  static func replaceBuffer(count: Int) {
    buffer.deallocate()
    buffer = .allocate(capacity: count)
  }
}

/// Returns the address at which the page must write a request of `count` bytes.
@_expose(wasm, "fastraft_request")
@_cdecl("fastraft_request")
public func exportedRequest(count: Int32) -> UnsafeMutablePointer<UInt8>? {
  Instance.replaceBuffer(count: Int(count))
  return Instance.buffer.baseAddress
}

/// Handles the request, and returns the address of the response.
@_expose(wasm, "fastraft_respond")
@_cdecl("fastraft_respond")
public func exportedRespond() -> UnsafeMutablePointer<UInt8>? {
  let response: [UInt8] = Instance.screen.respond(to: Array(Instance.buffer))
  Instance.replaceBuffer(count: response.count)
  _ = Instance.buffer.initialize(fromContentsOf: response)
  return Instance.buffer.baseAddress
}

@_expose(wasm, "fastraft_response_size")
@_cdecl("fastraft_response_size")
public func exportedResponseSize() -> Int32 { Int32(Instance.buffer.count) }
