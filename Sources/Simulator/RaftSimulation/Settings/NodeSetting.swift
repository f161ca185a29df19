import Raft

/// A setting overridden for one node. It takes effect when the node next starts.
public struct NodeSetting: Hashable, Sendable {
  public enum Name: UInt8, Hashable, Sendable, CaseIterable {
    /// Whether PreVote is enabled (`Config.preVote`): 1 or 0.
    case preVote
    /// Whether CheckQuorum is enabled (`Config.checkQuorum`): 1 or 0.
    case checkQuorum
    /// The maximum number of in-flight append messages per follower (`Config.inflightMessagesMax`).
    case inflightMessages
    /// The maximum size of in-flight entries per follower (`Config.inflightBytesMax`), or 0 for no limit.
    case inflightBytes
    /// The uncommitted log size above which proposals are dropped (`Config.uncommittedEntriesSizeMax`), or 0 for no limit.
    case uncommittedBytes
    /// Whether direct commits are enabled (`Config.commitsDirectly`): 1 or 0.
    case direct
  }

  public var name: Name
  public var value: Int

  public init(_ name: Name, _ value: Int) {
    self.name = name
    self.value = value
  }
}

extension NodeSetting {
  /// The setting's keyword in the command language, such as `prevote`.
  package var word: String { Self.words[Int(name.rawValue)] }

  /// The keyword for each setting in the command language, in the order of the `Name` cases.
  package static let words = ["prevote", "checkquorum", "inflight", "inflight-bytes", "uncommitted", "direct"]

  /// The setting as written in a command, such as `prevote=on` or `inflight=2`.
  package var text: String { "\(word)=\(isSwitch ? value == 0 ? "off" : "on" : "\(value)")" }

  /// Whether the setting is a Boolean.
  package var isSwitch: Bool { name == .preVote || name == .checkQuorum || name == .direct }

  /// Returns the valid values for a setting.
  package static func range(of name: Name) -> ClosedRange<Int> {
    switch name {
    case .preVote, .checkQuorum, .direct: 0...1
    case .inflightMessages: 1...1 << 16
    case .inflightBytes, .uncommittedBytes: 0...1 << 30
    }
  }

  func apply(to config: inout Config) {
    switch name {
    case .preVote: config.preVote = value == 1
    case .checkQuorum: config.checkQuorum = value == 1
    case .inflightMessages: config.inflightMessagesMax = value
    case .inflightBytes: config.inflightBytesMax = UInt64(value)
    case .uncommittedBytes: config.uncommittedEntriesSizeMax = UInt64(value)
    case .direct: config.commitsDirectly = value == 1
    }
  }
}

extension NodeSetting: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(Int(name.rawValue))
    encoder.encode(value)
  }
}
