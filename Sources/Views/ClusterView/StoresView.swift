import Raft

/// The nodes' key-value stores and their reads.
package struct StoresView: Hashable, Sendable {
  package struct Pair: Hashable, Sendable {
    package var key: String
    package var value: String

    package init(key: String, value: String) {
      self.key = key
      self.value = value
    }
  }

  package struct Read: Hashable, Sendable {
    package enum State: Hashable, Sendable {
      case waiting
      /// The value is nil if the key does not exist.
      case answered(String?, event: Int)
    }

    /// The read's sequence number in the run.
    package var number: Int
    package var key: String
    package var state: State

    package init(number: Int, key: String, state: State) {
      self.number = number
      self.key = key
      self.state = state
    }
  }

  package struct Store: Hashable, Sendable {
    package var isRunning: Bool
    package var appliedIndex: LogIndex
    package var pairs: [Pair] = []
    package var waitingReads: [Read] = []
    package var answeredReads: [Read] = []

    package init(isRunning: Bool, appliedIndex: LogIndex) {
      self.isRunning = isRunning
      self.appliedIndex = appliedIndex
    }

    package func value(of key: String) -> String? { pairs.first { $0.key.utf8.elementsEqual(key.utf8) }?.value }
  }

  /// One store per node, in the order of `ClusterView.nodes`.
  package var stores: [Store] = []
  package var latestAnswer: Read?

  package init() {}
}
