import Raft
import RaftRecording
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Performs a line from the palette: one of the screen's commands, or one of the simulation's.
  ///
  /// - Parameter asksBeforeLosing: whether a person is asked before what is not saved makes room for something else.
  mutating func performCommand(_ line: String, asksBeforeLosing: Bool = true) {
    let words = line.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
    guard let name = words.first, let verb = ScreenVerb.all.first(where: { $0.name == name }) else {
      perform(line: line)
      return
    }
    // As it was typed: a file's name may have several spaces.
    let rest = line.drop { $0 == " " }.dropFirst(name.count).trimmingSpaces
    if asksBeforeLosing && hasUnsaved && !rest.isEmpty && ["lesson", "open"].contains(verb.name) {
      open(LeavingOverlay(line: line, unsavedCount: unsavedCount))
      return
    }
    if !performScreen(verb.name, rest) { problem("usage: \(verb.usage)   \(verb.help)") }
  }

  private mutating func performScreen(_ name: String, _ rest: String) -> Bool {
    switch name {
    case "autoplay": return switchOnOff(rest, from: autoplay.isOn) { $0.autoplay($1) }
    case "branch":
      if rest.isEmpty { return false }
      run.rename(run.branch, to: rest)
    case "compare": return compare(rest)
    case "explain": return explain(rest)
    case "explore": explore(rest)
    case "export": return export(rest)
    case "fail", "pause", "resume":
      if ClusterOrder("\(name) \(rest)") == nil && (rest != "leader" || run.leaderID == nil) { return false }
      if !order("\(name) \(rest)") { problem("\(name) is for real nodes while you watch them: fastraft serve --nodes 3 --allow-faults") }
    case "gallery": open(GalleryOverlay())
    case "goto":
      guard let event = Int(rest) else { return false }
      run.seek(to: event)
      settle()
    case "help": openHelp()
    case "legend": open(LegendOverlay())
    case "lesson": return openLesson(rest)
    case "mouse":
      return switchOnOff(rest, from: isMouseOn) {
        $0.isMouseOn = $1
        $0.effects.append(.mouse($1))
      }
    case "names":
      guard let names = MessageNames(rawValue: rest) else { return false }
      use(names)
    case "open": return open(rest)
    case "present": return switchOnOff(rest, from: presenter.isOn) { $0.present($1) }
    case "quit": effects.append(.quit)
    case "save":
      if rest.isEmpty { return false }
      isSaving = true
      effects.append(.save(path: Self.path(rest), text: run.sessionText(title: scenarioTitle ?? "")))
    case "theme":
      if rest.isEmpty { return false }
      effects.append(.theme(rest))
    default: return false
    }
    return true
  }

  /// A file's name, without the quotes that a person may have put around it as in a shell.
  static func path(_ text: String) -> String {
    guard text.count > 1, let first = text.first, first == text.last, first == "\"" || first == "'" else { return text }
    return String(text.dropFirst().dropLast())
  }

  /// Takes `on` or `off`; without a word it becomes what it is not.
  private mutating func switchOnOff(_ word: String, from isOn: Bool, _ change: (inout ClusterScreen, Bool) -> Void) -> Bool {
    guard ["", "on", "off"].contains(word) else { return false }
    change(&self, word.isEmpty ? !isOn : word == "on")
    return true
  }

  private mutating func open(_ name: String) -> Bool {
    if name.isEmpty { return false }
    guard let builtIn = BuiltInScenario.named(name) else {
      effects.append(.open(path: Self.path(name)))
      return true
    }
    do { try load(scenario: builtIn.text, from: builtIn.name) } catch { problem("\(error)") }
    return true
  }

  /// The executable has put a theme to use.
  public mutating func adopted(theme: String) { themeName = theme }
}

extension Substring {
  fileprivate var trimmingSpaces: String { String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()) }
}
