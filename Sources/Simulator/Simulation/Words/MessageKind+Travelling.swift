import Raft

extension MessageKind {
  /// The message kinds that are sent between nodes and can therefore be named in commands.
  package static let networkKinds = allCases.filter { !$0.isLocal && $0 != .forgetLeader }
}
