/// What a transcript tests. etcd/raft has three kinds, each with its own commands.
package enum TranscriptKind: Hashable, Sendable, CaseIterable {
  /// Committed indexes and vote results of majority and joint quorums.
  case quorum
  /// Configuration changes in isolation.
  case confChange
  /// Tests of how the nodes of a small cluster interact.
  case interaction

  /// The commands that this kind supports.
  package var commands: [String] {
    switch self {
    case .quorum: ["committed", "vote"]
    case .confChange: ["enter-joint", "leave-joint", "simple"]
    case .interaction: InteractionCommand.allCases.map { $0.rawValue }
    }
  }

  /// Finds the kind that supports a command.
  package init?(command: String) {
    guard let kind = Self.allCases.first(where: { $0.commands.contains(command) }) else { return nil }
    self = kind
  }
}

extension TranscriptFile {
  /// The transcript's kind, determined by its first recognized command. Defaults to `interaction`, which prints `unknown command` for each
  /// unrecognized directive.
  package var kind: TranscriptKind {
    for directive in directives {
      if let kind = TranscriptKind(command: directive.command) { return kind }
    }
    return .interaction
  }
}
