import Simulation

/// An autosave file is a scenario that only grows. It reopens at its end, unless a comment after its last command names another event.
enum AutosaveFormat {
  /// Every release has given its autosave files this title.
  static let title: String = "Unsaved session"
  /// Earlier releases skip it, like any comment.
  static let cursorPrefix: String = "cursor="

  static func cursor(in comment: String) -> Int? {
    guard comment.utf8.starts(with: cursorPrefix.utf8) else { return nil }
    return Int(String(decoding: comment.utf8.dropFirst(cursorPrefix.utf8.count), as: UTF8.self))
  }
}

extension Run {
  /// Naming messages by link and kind takes a replay, so a longer run names them by number.
  private static let replayedEventCountMax: Int = 1000

  /// The current branch as an autosave file.
  package var autosaveText: String {
    let isShort = eventCount <= Self.replayedEventCountMax
    let start = journalText(title: AutosaveFormat.title, eventCount: isShort ? 0 : eventCount)
    let watchLine = watched.map { "\(Command.watch($0))\n" } ?? ""
    return start + (isShort ? "" : commandLines(after: 0)) + violationLines(after: 0) + watchLine + (isAtHead ? "" : cursorLine)
  }

  /// What to append to an autosave file that is current up to `event`.
  package func autosaveLines(after event: Int, formerCursor: Int) -> String {
    let lines = event < eventCount ? commandLines(after: event) + violationLines(after: event) : ""
    let impliedCursor = lines.isEmpty ? formerCursor : eventCount
    return lines + (cursor == impliedCursor ? "" : cursorLine)
  }

  private func commandLines(after event: Int) -> String {
    let deliver = Array("deliver ".utf8)
    let tick = Array(Command(for: .tick(nil)).description.utf8)
    var text: [UInt8] = []
    forEachAcceptedInput(after: event) { input in
      // Most inputs are deliveries and ticks, and building a command for each would take a fifth of a load's time.
      switch input {
      case .deliver(let number):
        text += deliver
        text += String(number).utf8
      case .tick(nil): text += tick
      default: text += Command(for: input).description.utf8
      }
      text.append(UInt8(ascii: "\n"))
    }
    return String(decoding: text, as: UTF8.self)
  }

  /// A scenario stops at a violation that it does not expect.
  private func violationLines(after event: Int) -> String {
    guard event < eventCount, milestones(in: event + 1...eventCount).contains(where: { $0.kind == .violation }) else { return "" }
    var end = self
    end.seek(to: eventCount)
    return end.cluster.violations.filter { $0.event > event }.map { "\(Command.expect(.violation($0.checker)))\n" }.joined()
  }

  private var cursorLine: String { "# \(AutosaveFormat.cursorPrefix)\(acceptedEventCount)\n" }
}
