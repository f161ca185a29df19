import TerminalUI

/// Decodes terminal input bytes into key events. This is a pure state machine with no clock and no I/O.
///
/// ```
/// ground ──ESC──► escape ──[──► control sequence ──final byte──► key, mouse event, paste, or ignored
///                   │ ├───O──► single shift ─────final byte──► key
///                   │ └─]P_^X─► string ───────────BEL, ESC \──► ignored
///                   └──any other──► Alt + character
/// ```
///
/// A complete escape sequence (ECMA-48, section 5.4) is consumed in full, however it is split, and dropped if it is unknown. One that stays
/// incomplete was typed, as Escape and a quick `X` are, so it becomes those keys; see ``handleTimeout()``.
package struct InputDecoder: Sendable {
  /// The kind of input being parsed.
  enum State: Hashable, Sendable {
    case ground
    /// The decoder has just read an Escape. `before` is the number of Escapes that directly preceded that one.
    case escape(before: Int)
    /// A lone Escape has timed out, but may be the start of a report that is due.
    case heldEscape
    case controlSequence
    case singleShift
    case string
    /// The decoder is waiting for the three bytes of an X10 mouse report: button, column and row.
    case mouse
    case paste
  }

  /// Key sequences specific to this terminal, from terminfo.
  let ownSequences: [[UInt8]: KeyEvent]
  var state = State.ground
  /// The bytes of the current character, paste or sequence (including its leading Escape).
  var bytes: [UInt8] = []
  /// The contents of the current control string, truncated to a fixed limit.
  var payload: [UInt8] = []
  /// The terminal's responses to queries.
  package internal(set) var reports = TerminalReports()
  /// Whether an extra Escape preceded the sequence, which is how some terminals report Alt.
  var hasAlt = false
  private var events: [KeyEvent] = []
  private var taken = 0
  /// Whether the decoder just emitted an Escape key that may really have been the start of a delayed sequence.
  private var didEscapeTimeOut = false
  /// Whether a paste has just timed out, so that more of it may still arrive.
  private var didPasteTimeOut: Bool = false
  /// Whether the last read returned only an Escape or a Ctrl-C, which suggests that the user is trying to cancel.
  private var endsWithCancelKey = false
  /// Whether a query was sent. The first press of Escape resets this, so that a terminal that never answers delays only that press.
  private var expectsReports: Bool = false

  package init(ownSequences: [[UInt8]: KeyEvent] = [:]) { self.ownSequences = ownSequences }

  /// Notes that the terminal was queried, so that a pause after the first byte of its reply is not taken for a press of Escape.
  package mutating func expectReports() { expectsReports = true }

  private var isReportDue: Bool { expectsReports && !reports.hasAttributes }

  /// Returns the next decoded event, if any.
  package mutating func next() -> KeyEvent? {
    guard taken < events.count else { return nil }
    defer {
      taken += 1
      if taken == events.count {
        events.removeAll(keepingCapacity: true)
        taken = 0
      }
    }
    return events[taken]
  }

  /// How long the caller should wait for more input before calling ``handleTimeout()``, or nil to wait indefinitely.
  package var timeoutMilliseconds: Int? {
    switch state {
    case .escape: 25
    case .heldEscape: 500
    case .paste: 1000
    case .controlSequence, .singleShift, .string, .mouse: sequenceTimeoutMilliseconds
    case .ground: bytes.isEmpty ? nil : 500
    }
  }

  private var sequenceTimeoutMilliseconds: Int {
    if isReportDue { return 1000 }
    // Escape and one character are most likely two keys, and the user's next key must not join them.
    let hasOnlyIntroducer = bytes.count == 2 && payload.isEmpty
    return hasOnlyIntroducer ? 100 : 500
  }

  /// Decodes a chunk of input from a single read.
  package mutating func feed(_ piece: some Collection<UInt8>) {
    if didEscapeTimeOut && state == .ground && SequenceStart.isLikely(piece.prefix(256)) {
      // This chunk is the rest of an escape sequence. It arrived after the timeout, so the sequence's leading Escape has already been
      // reported as a key press.
      begin(.escape(before: 0))
    }
    if didPasteTimeOut && SequenceStart.continuesPaste(piece) { state = .paste }
    didEscapeTimeOut = false
    didPasteTimeOut = false
    endsWithCancelKey = piece.count == 1 && (piece.first == 0x1B || piece.first == 0x03)
    for byte in piece { take(byte) }
  }

  /// Signals that the wait for more input timed out, so the pending input is treated as complete.
  package mutating func handleTimeout() {
    switch state {
    case .escape(before: 0) where isReportDue: state = .heldEscape
    case .heldEscape:
      releaseEscape()
      didEscapeTimeOut = true
    case .escape(let before):
      for _ in 0...before { add(.escape) }
      didEscapeTimeOut = true
      rest()
    case .controlSequence, .singleShift, .string, .mouse:
      let endsWithEscape = isStringEnding
      releaseAsKeys()
      if endsWithEscape { add(.escape) }
    case .paste where endsWithCancelKey:
      let last = bytes.popLast()
      endPaste()
      add(last == 0x03 ? .control("c") : .escape)
    case .paste:
      endPaste()
      didPasteTimeOut = true
    case .ground: addLatin()
    }
  }

  mutating func take(_ byte: UInt8) {
    switch state {
    case .ground: takeCharacter(byte)
    case .escape(let before): takeAfterEscape(byte, before: before)
    case .heldEscape: takeAfterHeldEscape(byte)
    case .controlSequence: takeControlSequence(byte)
    case .singleShift: takeSingleShift(byte)
    case .string: takeString(byte)
    case .mouse: takeMouse(byte)
    case .paste: takePaste(byte)
    }
  }

  private mutating func takeAfterHeldEscape(_ byte: UInt8) {
    let continuesReport: Bool = byte == UInt8(ascii: "]") || byte == UInt8(ascii: "[")
    if continuesReport { return takeAfterEscape(byte, before: 0) }
    releaseEscape()
    take(byte)
  }

  private mutating func releaseEscape() {
    expectsReports = false
    add(.escape)
    rest()
  }

  mutating func add(_ key: KeyEvent) { events.append(key) }

  mutating func begin(_ next: State) {
    state = next
    if case .escape = next { bytes = [0x1B] }
  }

  mutating func rest() {
    state = .ground
    bytes.removeAll(keepingCapacity: true)
    payload.removeAll(keepingCapacity: true)
    hasAlt = false
  }

  /// Turns an incomplete sequence into the keys that it was. Nobody has typed one that is too long to be stored.
  mutating func releaseAsKeys() {
    let afterEscape = state == .string ? [bytes[1]] + payload : Array(bytes.dropFirst())
    let escapeCount = hasAlt ? 2 : 1
    rest()
    guard afterEscape.count < Self.bytesKept - 1 else { return }
    for _ in 0..<escapeCount { add(.escape) }
    for byte in afterEscape { take(byte) }
  }

  /// Ends the current sequence as keys, and then handles `byte`.
  mutating func restart(with byte: UInt8) {
    releaseAsKeys()
    take(byte)
  }
}
