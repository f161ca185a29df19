/// A part of the membership that a lesson can ask for.
public enum MemberKind: String, Hashable, Sendable, CaseIterable {
  /// Those who vote; in a joint configuration those of the new half.
  case voters
  /// Those who hold the log and do not vote.
  case learners
  /// In a joint configuration, the voters of the old half.
  case outgoing
}
