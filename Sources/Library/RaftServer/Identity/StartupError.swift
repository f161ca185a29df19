#if RealNodes
  import Raft

  /// Why a node refuses to run with its storage and settings. Its data is unchanged, and a restart alone does not help.
  public struct StartupError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The cause and what to do about it.
    public let description: String
    /// Whether the node's settings are wrong. Otherwise this program cannot use the stored data.
    public let isCausedBySettings: Bool

    init(_ description: String) { (self.description, isCausedBySettings) = (description, false) }

    init(settings description: String) { (self.description, isCausedBySettings) = (description, true) }

    /// The error for storage that was never initialized, or has been lost.
    public static func emptyStorage(of node: NodeID) -> StartupError {
      StartupError(
        "the data directory of node \(node) is missing or empty. If the node is new, initialize the directory once with --init. If it has "
          + "run before, do not: check the path and the mount, and if the data is lost, replace the node by one with a new id")
    }
  }
#endif
