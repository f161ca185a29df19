import Simulation

extension Run {
  /// The proposals, faults and other commands of the whole branch, and the messages that were handled by hand.
  package var actions: [RunAction] { journal.actions(on: branch).filter { !$0.isStep } }

  /// The actions that the user left behind by going back and starting the current branch.
  package var laterActions: [RunAction] {
    let line = branches[branch]
    guard line.revision == nil, let left = line.leftBranch else { return [] }
    return journal.actions(on: left).filter { !$0.isStep && $0.event > line.forkEvent }
  }

  /// The revision that made the current branch, unless the user has acted between its end and the cursor.
  package var revisionToUndo: Revision? {
    guard let revision else { return nil }
    return hasActed(after: revision.lastEvent) ? nil : revision
  }

  /// Whether the user has acted between an event and the cursor.
  func hasActed(after event: Int) -> Bool { actions.contains { $0.event > event && $0.event <= cursor && $0.input.isIntervention } }

  /// The latest shrinking that the current branch includes in full.
  var shrinking: Revision? {
    let found = branches.last { line in
      guard let revision = line.revision, revision.condition != nil else { return false }
      return journal.owner(of: revision.lastEvent, on: branch) == line.id
    }
    return found?.revision
  }
}
