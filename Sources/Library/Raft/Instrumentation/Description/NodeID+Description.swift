extension NodeID {
  /// The ID as etcd/raft prints it: hexadecimal for a node, a name for a storage thread, and `None` for 0.
  public var targetName: String {
    switch self {
    case noNode: "None"
    case .localAppendThread: "AppendThread"
    case .localApplyThread: "ApplyThread"
    default: hexadecimalName
    }
  }

  /// The ID in hexadecimal, as in etcd/raft's log messages.
  package var hexadecimalName: String { value < 10 ? String(value) : String(value, radix: 16) }
}
