import Raft
import RaftExplanation
import RaftRecording
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Runs a line from the command palette. The line can be a screen command or a simulation command.
  mutating func performCommand(_ line: String) {
    guard let name = line.split(separator: " ").first, let verb = ScreenVerb.named(name), verb.isAvailable(source) else {
      return isReadOnly ? refuseCommand() : perform(line: line)
    }
    // Pass the argument as typed, because a file name can contain consecutive spaces.
    if !verb.perform(&self, line[name.endIndex...].trimmingSpaces) { problem("Usage: \(verb.usage)   \(verb.help)") }
  }

  private mutating func refuseCommand() {
    let names = ScreenVerb.all.filter { $0.isAvailable(source) }.map { $0.name }
    problem("This is \(source.traits.name), which is read-only. Its commands: \(names.joined(separator: ", "))")
  }

  /// Replaces the current run.
  ///
  /// - Parameter asksBeforeLosing: Whether to ask for confirmation if there are unsaved changes.
  mutating func replaceRun(from source: RunSource, asksBeforeLosing: Bool = true) {
    if asksBeforeLosing && hasUnsaved {
      return open(ConfirmLeaveOverlay(opening: .replaceRun(source, asksBeforeLosing: false), unsavedCount: autosave.unsavedCount))
    }
    switch source {
    case .lesson(let name): openLesson(name)
    case .scenario(let name): openScenario(name)
    }
  }

  /// Sends a command that only the nodes of a live cluster support.
  ///
  /// - Returns: False if `node` is not a valid node name.
  mutating func sendToRealNode(_ node: String, to verb: String) -> Bool {
    let line = "\(verb) \(node)"
    if FaultCommand(line) == nil && (node != "leader" || run.leaderID == nil) { return false }
    if !sendFaults({ run throws(CommandFailure) in try run.faultCommands(for: line) }) {
      let program: String = pageAddress == nil ? "" : " and the terminal program"
      problem(":\(verb) needs a live cluster\(program); run fastraft serve --nodes 3 --allow-faults")
    }
    return true
  }

  mutating func save(to file: String) {
    autosave.isSaving = true
    effects.append(.save(path: Self.path(file), text: run.sessionText(title: scenarioTitle ?? "")))
  }

  /// Removes shell-style quotes from a file name.
  static func path(_ text: String) -> String {
    guard text.count > 1, let first = text.first, first == text.last, first == "\"" || first == "'" else { return text }
    return String(text.dropFirst().dropLast())
  }

  mutating func openScenario(_ name: String) {
    guard let item = course.item(.scenario, named: name) else {
      effects.append(.open(path: Self.path(name)))
      return
    }
    do { try load(scenario: item.text, from: item.file) } catch { return problem(error.description) }
    if live == nil { origin = .scenario(name) }
  }

  /// Records that the executable has applied a theme.
  public mutating func adopted(theme: String) { preferences.themeName = theme }
}

extension Substring {
  fileprivate var trimmingSpaces: String { String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()) }
}
