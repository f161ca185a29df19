import Raft

/// The faults currently injected into a one-way link between two nodes.
public struct LinkFaults: Hashable, Sendable {
  private var isCut = false
  private var blocked: Set<MessageKind> = []
  private var lossPercent = 0
  /// Whether messages are queued until they are released.
  public private(set) var isHeld = false
  /// The delay applied to each message before it is sent.
  public private(set) var latencyMilliseconds = 0

  /// Creates a link with no faults.
  public init() {}

  /// Applies a change to the link.
  public mutating func apply(_ change: FaultCommand.LinkChange) {
    switch change {
    case .cut(let isCut): self.isCut = isCut
    case .hold(let isHeld): self.isHeld = isHeld
    case .block(let kind, true): blocked.insert(kind)
    case .block(let kind, false): blocked.remove(kind)
    case .loss(let percent): lossPercent = percent
    case .latency(let milliseconds): latencyMilliseconds = milliseconds
    }
  }

  /// The changes that reproduce this state when applied to a link with no faults.
  public var changes: [FaultCommand.LinkChange] {
    [.cut(isCut), .hold(isHeld), .loss(percent: lossPercent), .latency(milliseconds: latencyMilliseconds)]
      + MessageKind.allCases.filter(blocked.contains).map { .block($0, true) }
  }

  /// Returns whether to drop a message of the given kind. `draw` is a random number from 0 to 99.
  public func loses(_ kind: MessageKind, draw: Int) -> Bool { isCut || blocked.contains(kind) || draw < lossPercent }
}
