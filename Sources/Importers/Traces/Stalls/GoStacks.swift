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

  private struct Goroutine {
    /// What it is doing, such as `chan send, 2 minutes`.
    var state: String = ""
    /// The innermost frame comes first.
    var frames: [Frame] = []
  }

  /// A timeout prints every goroutine. In any other panic, only the first matters.
  private static let timeoutLinesMax: Int = 20_000
  private static let panicLinesMax: Int = 200
  private static let lineBytesMax: Int = 400
  private static let unblockedStates: [String] = ["running", "runnable", "sleep"]
  private static let libraries: [String] = ["runtime/", "testing/", "reflect/", "sync/", "time/", "lab_trace.go"]
  private static let testerFiles: [String] = ["_test.go", "/config.go", "/test.go", "/server.go"]

  private var goroutines: [Goroutine] = []
  private let isTimeout: Bool

  /// Returns nil unless the run's test ended in a panic or a fatal error.
  init?(_ events: RunEvents) {
    guard let failure = events.result.failure else { return nil }
    let source = events.source
    let headline = source.text(of: source.events[Int(failure)].line)
    guard headline.includes("panic: ") || headline.includes("fatal error: ") else { return nil }
    isTimeout = headline.includes("timed out")
    let linesMax = isTimeout ? Self.timeoutLinesMax : Self.panicLinesMax
    // A frame takes two lines: the call, and then its location after a tab.
    var call: ArraySlice<UInt8> = []
    for event in source.events[Int(failure)...].prefix(linesMax) where event.node == nil {
      let text = source.text(of: event.line).prefix(Self.lineBytesMax)
      if let state = Self.goroutineState(inHeader: text) {
        goroutines.append(Goroutine(state: state))
      } else if let tab = text.lastIndex(of: UInt8(ascii: "\t")), text.includes(".go:") {
        if goroutines.isEmpty { goroutines.append(Goroutine()) }
        if call.includes("created by ") { continue }
        goroutines[goroutines.count - 1].frames.append(Self.frame(call, at: text[(tab + 1)...]))
      } else {
        call = text
      }
    }
  }

  /// Returns `running` for the line `goroutine 7 [running]:`, and nil for a line of another kind.
  private static func goroutineState(inHeader line: ArraySlice<UInt8>) -> String? {
    guard let start = line.firstPosition(of: Array("goroutine ".utf8)), line.last == UInt8(ascii: ":") else { return nil }
    let bracketed = line[start...].drop { $0 != UInt8(ascii: "[") }
    return text(bracketed.dropFirst().dropLast("]:".utf8.count))
  }

  /// Parses a call such as `raft.(*Raft).Start(0x1)`, and a location such as `/src/raft.go:343 +0x1d`.
  private static func frame(_ call: ArraySlice<UInt8>, at location: ArraySlice<UInt8>) -> Frame {
    let arguments = call.lastIndex(of: UInt8(ascii: "(")) ?? call.endIndex
    let function = call[..<arguments].split(separator: UInt8(ascii: ".")).last ?? []
    let path: [UInt8] = [UInt8(ascii: "/")] + location.prefix { $0 != UInt8(ascii: " ") }
    let place = path.split(separator: UInt8(ascii: "/")).last ?? []
    let isLibrary = libraries.contains { path.includes("/" + $0) }
    let isTester = testerFiles.contains(where: path.includes)
    return Frame(function: text(function), place: text(place), isLibrary: isLibrary, isTester: isTester)
  }

  private static func text(_ bytes: ArraySlice<UInt8>) -> String { Replay.shortened(String(decoding: bytes, as: UTF8.self)) }

  /// The innermost frame of the traced program in the goroutine that panicked.
  var panicPlace: String? { isTimeout ? nil : goroutines.first?.frames.first { !$0.isLibrary }?.place }

  /// The function of the traced program in which a test that timed out has been waiting.
  var blockedCall: (function: String, place: String, state: String)? {
    guard isTimeout else { return nil }
    for goroutine in goroutines where !Self.unblockedStates.contains(goroutine.state) {
      let runsTest = goroutine.frames.contains { $0.function == "tRunner" }
      let programFrames = goroutine.frames.filter { !$0.isLibrary }.prefix { !$0.isTester }
      guard runsTest, let inner = programFrames.first, let outer = programFrames.last else { continue }
      let place = Array(inner.place.utf8)
      if place.includes("labrpc") || place.includes("_testmain") { continue }
      return (outer.function, inner.place, goroutine.state)
    }
    return nil
  }
}
