import Raft
import RaftRecording
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Performs a line from the palette: one of the screen's commands, or one of the simulation's.
  mutating func performCommand(_ line: String) {
    guard let name = line.split(separator: " ").first, let verb = ScreenVerb.named(name) else { return perform(line: line) }
    // As it was typed: a file's name may have several spaces.
    if !verb.perform(&self, line[name.endIndex...].trimmingSpaces) { problem("Usage: \(verb.usage)   \(verb.help)") }
  }

  /// Puts another run in the place of this one.
  ///
  /// - Parameter asksBeforeLosing: whether a person is asked before what is not saved makes room for something else.
  mutating func replaceRun(from source: RunSource, asksBeforeLosing: Bool = true) {
    if asksBeforeLosing && hasUnsaved {
      return open(LeavingOverlay(opening: .replaceRun(source, asksBeforeLosing: false), unsavedCount: autosave.unsavedCount))
    }
    switch source {
    case .lesson(let name): openLesson(name)
    case .scenario(let name): openScenario(name)
    }
  }

  /// Asks a real node for something that no simulated node does.
  ///
  /// - Returns: whether the word names a node.
  mutating func orderRealNode(_ node: String, to verb: String) -> Bool {
    let line = "\(verb) \(node)"
    if ClusterOrder(line) == nil && (node != "leader" || run.leaderID == nil) { return false }
    if !order({ try $0.orders(for: line) }) {
      problem(":\(verb) needs a live cluster: fastraft serve --nodes 3 --allow-faults")
    }
    return true
  }

  mutating func save(to file: String) {
    autosave.isSaving = true
    effects.append(.save(path: Self.path(file), text: run.sessionText(title: scenarioTitle ?? "")))
  }

  /// A file's name, without the quotes that a person may have put around it as in a shell.
  static func path(_ text: String) -> String {
    guard text.count > 1, let first = text.first, first == text.last, first == "\"" || first == "'" else { return text }
    return String(text.dropFirst().dropLast())
  }

  mutating func openScenario(_ name: String) {
    guard let builtIn = BuiltInScenario.named(name) else {
      effects.append(.open(path: Self.path(name)))
      return
    }
    do { try load(scenario: builtIn.text, from: builtIn.name) } catch { problem("\(error)") }
  }

  /// The executable has put a theme to use.
  public mutating func adopted(theme: String) { preferences.themeName = theme }
}

extension Substring {
  fileprivate var trimmingSpaces: String { String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()) }
}
