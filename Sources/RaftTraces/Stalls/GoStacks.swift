import Raft

/// The stack traces that Go prints after a panic, or when a test times out.
struct GoStacks {
  private struct Frame {
    /// The function without its package and receiver, such as `Start`.
    let function: String
    /// Such as `raft.go:343`.
    let place: String
    let isLibrary: Bool
    let isTester: Bool
  }

  private static let linesMax: Int = 20_000
  private static let libraries: [String] = ["runtime/", "testing/", "reflect/", "sync/", "time/", "lab_trace.go"]
  private static let testerFiles: [String] = ["_test.go", "/config.go", "/test.go", "/server.go"]

  private var goroutines: [(state: String, frames: [Frame])] = []
  private let isTimeout: Bool

  /// Returns nil unless the run's test ended in a panic.
  init?(_ events: RunEvents) {
    let source: ParsedTrace = events.source
    guard let start = events.result.failure.map({ Int($0) }), source.text(of: source.events[start].line).includes("panic: ") else {
      return nil
    }
    isTimeout = source.text(of: source.events[start].line).includes("timed out")
    var call: ArraySlice<UInt8> = []
    for index in start..<min(start + (isTimeout ? Self.linesMax : 200), source.events.count) where source.events[index].node == nil {
      let text: ArraySlice<UInt8> = source.text(of: source.events[index].line).prefix(400)
      if let header = text.firstPosition(of: Array("goroutine ".utf8)), text.last == UInt8(ascii: ":") {
        goroutines.append((Self.text(text[header...].drop { $0 != UInt8(ascii: "[") }.dropFirst().dropLast(2)), []))
      } else if let tab = text.lastIndex(of: 0x09), text.includes(".go:") {
        if goroutines.isEmpty { goroutines.append(("", [])) }
        if !call.includes("created by ") { goroutines[goroutines.count - 1].frames.append(Self.frame(call, at: text[(tab + 1)...])) }
      } else {
        call = text
      }
    }
  }

  private static func frame(_ call: ArraySlice<UInt8>, at location: ArraySlice<UInt8>) -> Frame {
    let path: [UInt8] = [UInt8(ascii: "/")] + location.prefix { $0 != 0x20 }
    let name: ArraySlice<UInt8> = call[..<(call.lastIndex(of: UInt8(ascii: "(")) ?? call.endIndex)]
    return Frame(
      function: text(name.split(separator: UInt8(ascii: ".")).last ?? []), place: text(path.split(separator: UInt8(ascii: "/")).last ?? []),
      isLibrary: libraries.contains { path.includes("/" + $0) }, isTester: testerFiles.contains(where: path.includes))
  }

  private static func text(_ bytes: ArraySlice<UInt8>) -> String { Replay.shortened(String(decoding: bytes, as: UTF8.self)) }

  /// The innermost frame of the traced program in the goroutine that panicked.
  var panicPlace: String? { isTimeout ? nil : goroutines.first?.frames.first { !$0.isLibrary }?.place }

  /// The function of the traced program in which a test that timed out has been waiting.
  var blockedCall: (function: String, place: String, state: String)? {
    guard isTimeout else { return nil }
    for (state, frames) in goroutines where !["running", "runnable", "sleep"].contains(state) {
      let own: [Frame] = Array(frames.filter { !$0.isLibrary }.prefix { !$0.isTester })
      guard frames.contains(where: { $0.function == "tRunner" }), let inner = own.first, let outer = own.last,
        !Array(inner.place.utf8).includes("labrpc"), !Array(inner.place.utf8).includes("_testmain")
      else { continue }
      return (outer.function, inner.place, state)
    }
    return nil
  }
}
