#if RealNodes
  /// Why a node refuses to run with its storage and settings. Its data is unchanged, and a restart alone does not help.
  public struct StartupError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The cause and what to do about it.
    public let description: String
    /// Whether the node's settings are wrong. Otherwise this program cannot use the stored data.
    public let isCausedBySettings: Bool

    init(_ description: String) { (self.description, isCausedBySettings) = (description, false) }

    init(settings description: String) { (self.description, isCausedBySettings) = (description, true) }
  }
#endif
