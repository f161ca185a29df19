extension Message {
  /// The message as a node of an earlier release receives and records it: without the fields for direct commits and moves, and without
  /// the commit index of an election.
  package var withoutNewerFields: Message {
    var plain: Message = withoutDirectCommits
    if commitPosition != nil { plain.commitPosition = nil }
    return plain
  }
}
