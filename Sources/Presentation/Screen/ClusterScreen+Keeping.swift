import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// What was done since the last call, for a file that outlives a crash. Costs little: a branch is written out once, and then only grows.
  public mutating func takeWork() -> KeptWork {
    // What a cluster does that runs is nobody's work, and there is no end to it.
    if run.isLive && run.branch == 0 { return keptMark == nil ? .nothing : .more("") }
    guard hasUnsaved else {
      keptMark = nil
      return .nothing
    }
    let mark = KeptMark(branch: run.branch, eventCount: run.eventCount)
    defer { keptMark = mark }
    guard let keptMark, keptMark.branch == mark.branch, keptMark.eventCount <= mark.eventCount else {
      return .whole(branch: run.branch, text: run.journalText(title: "What was done before the program ended"))
    }
    // What could not be done is an event too, but no command.
    let lines = run.records(ofEventsAfter: keptMark.eventCount).compactMap { record -> String? in
      if case .impossible? = record.facts.first { return nil }
      return run.input(of: record.number).map { "\(Command(for: $0))\n" }
    }
    return .more(lines.joined())
  }

  /// Asks whether to go on where a session ended that nobody saved.
  public mutating func offer(unsavedSession path: String) {
    // A name that is broken in the middle cannot be copied.
    let parts = path.split(separator: "/", omittingEmptySubsequences: false)
    let folder = parts.dropLast().joined(separator: "/")
    open(
      QuestionOverlay(
        "Go on where it ended?",
        ["The program ended before what was done in it had been saved.", "It is all in \(parts.last ?? "")", "in the folder \(folder)"],
        yes: "opens it", [.ask(.open(path: path))]))
  }
}
