import Raft

/// The nodes' key-value stores and their reads.
public struct StoresView: Hashable, Sendable {
  public struct Pair: Hashable, Sendable {
    public var key: String
    public var value: String

    public init(key: String, value: String) {
      self.key = key
      self.value = value
    }
  }

  public struct Read: Hashable, Sendable {
    public enum State: Hashable, Sendable {
      case waiting
      /// The value is nil if the key does not exist.
      case answered(String?, event: Int)
    }

    /// The read's sequence number in the run.
    public var number: Int
    public var key: String
    public var state: State

    public init(number: Int, key: String, state: State) {
      self.number = number
      self.key = key
      self.state = state
    }
  }

  public struct Store: Hashable, Sendable {
    public var isRunning: Bool
    public var appliedIndex: LogIndex
    public var pairs: [Pair] = []
    public var waitingReads: [Read] = []
    public var answeredReads: [Read] = []

    public init(isRunning: Bool, appliedIndex: LogIndex) {
      self.isRunning = isRunning
      self.appliedIndex = appliedIndex
    }

    public func value(of key: String) -> String? { pairs.first { $0.key.utf8.elementsEqual(key.utf8) }?.value }
  }

  /// One store per node, in the order of `ClusterView.nodes`.
  public var stores: [Store] = []
  public var latestAnswer: Read?

  public init() {}
}
