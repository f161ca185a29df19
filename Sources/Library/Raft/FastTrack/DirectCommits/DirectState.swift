/// What a node keeps in any role with `ProtocolRules.commitsDirectly`.
package struct DirectState: Hashable, Sendable {
  package internal(set) var evidence = DirectEvidence()
  /// Whether the application has stopped this node from asking for direct commits.
  package internal(set) var isSuspended: Bool = false
  /// Other nodes' handovers that can be neither appended nor forwarded right now, oldest first (rule E7.2).
  package internal(set) var heldHandovers: [Message] = []
}
