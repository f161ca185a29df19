import Runs
import Simulation
import TerminalUI

/// The introduction shown at startup. It replaces the lower panes until a key is pressed.
enum WelcomePanel {
  private static let widthMax: Int = 72
  private static let introduction: String =
    "fastraft shows how a Raft cluster elects a leader, commits values and recovers from failures, one message at a time."
  private static let choices: [(key: Character, command: String, text: String)] = [
    ("r", "lesson raft-in-ten-minutes", "Learn Raft in ten minutes"),
    ("s", "open fast-raft-in-ten-minutes", "See what Fast Raft changes, in slides"),
    ("d", "rules", "Break a rule, and watch it fail"),
    ("a", "tour", "Watch a 60-second tour"),
    ("b", "lesson why-consensus", "Start the lessons of the full course"),
  ]

  /// Returns the command that a key runs in the welcome panel. Returns nil if the user has bound the key to another action.
  static func command(for key: KeyEvent, keys: KeyMap) -> String? {
    guard keys.action(for: key, in: .logs) == nil else { return nil }
    return choices.first { key == .character($0.key) }?.command
  }

  static func draw(in rect: Rect, _ context: RenderContext, on canvas: inout Canvas) {
    let offersRace = context.source.run.map { $0.settings.fastPath && !$0.settings.siteNames.isEmpty } == true
    let keys: KeyMap = canvas.keys
    canvas.hit(rect, .nothing)
    canvas.hosted.covers.append(rect)
    canvas.divider([StyledText("Welcome", .title, .bold)], isFocused: true, in: rect)
    let inside = rect.rows(1).inset(columns: 2, rows: 0)
    let width: Int = min(inside.width, widthMax)
    var lines: [(text: StyledText, key: KeyEvent?)] = StyledText(introduction, .text, .bold).wrapped(toColumns: width).map { ($0, nil) }
    var options: [(name: String, text: String, key: KeyEvent?)] = choices.map {
      command(for: .character($0.key), keys: keys) == nil ? (":\($0.command)", $0.text, nil) : (String($0.key), $0.text, .character($0.key))
    }
    if let name = context.ui.newestPlace { options.insert(("Enter", "Reopen \(name)", .enter), at: 0) }
    let steps: String = "type a value, press Enter, then press \(keys.steppingKeyName) to step"
    let play: String = "Try it yourself: " + (width < widthMax ? "propose a value" : steps)
    if offersRace {
      options.insert((keys.name(of: .race), "Race both tracks on your network", keys.keys(of: .race).first), at: 0)
    } else {
      options.append((keys.name(of: .propose), play, keys.keys(of: .propose).first))
    }
    // The choices matter more than the introduction, and that more than blank rows.
    if lines.count + options.count > inside.height { lines = [] }
    let spareRows = inside.height - lines.count - options.count
    for (number, option) in options.enumerated() {
      let hasGap = spareRows >= options.count || (number == 0 && spareRows > 0)
      if hasGap && !lines.isEmpty { lines.append((StyledText(), nil)) }
      lines.append((StyledText(" \(option.name) ", .leader, [.bold, .reverse]) + StyledText("  " + option.text), option.key))
    }
    let room: Rect = inside.centered(Size(width: width, height: lines.count))
    for (row, line) in lines.enumerated() {
      canvas.write(line.text, row: row, in: room)
      if let key = line.key { canvas.hit(room.row(row), .key(key)) }
    }
  }
}
