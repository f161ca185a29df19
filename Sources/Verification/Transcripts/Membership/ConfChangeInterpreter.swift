import Raft

/// Runs configuration change transcripts. Each directive is a change, and its output is the resulting configuration.
struct ConfChangeInterpreter: TranscriptInterpreter {
  /// The `Changer` that applies the configuration changes. Its `lastIndex` is incremented after every directive, even a rejected one, so a
  /// member's `next` index shows which directive added the member.
  private var changer = Changer(tracker: ProgressTracker(inflightMessagesMax: 10), lastIndex: 0)

  mutating func run(_ directive: Directive) throws(TranscriptError) -> String {
    defer { changer.lastIndex += 1 }
    let changes: [ConfChangeSingle]
    do throws(RaftError) { changes = try ConfChangeSingle.list(parsing: directive.input) } catch { return error.description + "\n" }
    let leaves = try autoLeave(directive)
    do throws(RaftError) {
      guard let tracker = try apply(changes, command: directive.command, autoLeave: leaves) else { return "unknown command" }
      changer.tracker = tracker
      return "\(tracker.config)\n\(tracker.progress)"
    } catch {
      return error.description + "\n"
    }
  }

  private func apply(_ changes: [ConfChangeSingle], command: String, autoLeave: Bool) throws(RaftError) -> ProgressTracker? {
    switch command {
    case "simple": return try changer.simple(changes: changes)
    case "enter-joint": return try changer.enterJoint(autoLeave: autoLeave, changes: changes)
    case "leave-joint":
      if !changes.isEmpty { throw .invalidConfChange("this command takes no input") }
      return try changer.leaveJoint()
    default: return nil
    }
  }

  private func autoLeave(_ directive: Directive) throws(TranscriptError) -> Bool {
    if directive.command != "enter-joint" || directive.arguments.isEmpty { return false }
    guard let values = directive.arguments.first(where: { $0.key == "autoleave" })?.values, values.count == 1 else {
      throw directive.error("expected autoleave=true or autoleave=false")
    }
    return try directive.boolean(values[0], of: "autoleave")
  }
}
