import Raft

/// What orders have made of one direction between two nodes.
public struct LinkFaults: Hashable, Sendable {
  private var isCut = false
  private var blocked: Set<MessageKind> = []
  private var lossPercent = 0
  /// Whether messages wait until they are released.
  public private(set) var isHeld = false
  /// How long each message waits before it leaves.
  public private(set) var latencyMilliseconds = 0

  /// A link without faults.
  public init() {}

  /// Takes a change over.
  public mutating func apply(_ change: ClusterOrder.LinkChange) {
    switch change {
    case .cut(let isCut): self.isCut = isCut
    case .hold(let isHeld): self.isHeld = isHeld
    case .block(let kind, true): blocked.insert(kind)
    case .block(let kind, false): blocked.remove(kind)
    case .loss(let percent): lossPercent = percent
    case .latency(let milliseconds): latencyMilliseconds = milliseconds
    }
  }

  /// The changes that make this of a link without faults.
  public var changes: [ClusterOrder.LinkChange] {
    [.cut(isCut), .hold(isHeld), .loss(percent: lossPercent), .latency(milliseconds: latencyMilliseconds)]
      + MessageKind.allCases.filter(blocked.contains).map { .block($0, true) }
  }

  /// Whether a message of a kind is lost, with a number that was drawn for it from 0 to 99.
  public func loses(_ kind: MessageKind, draw: Int) -> Bool { isCut || blocked.contains(kind) || draw < lossPercent }
}
