import Raft

/// A set of optional settings. The empty set gives the published protocol.
package struct OptionalSettings: Hashable, Sendable, ExpressibleByArrayLiteral {
  /// The settings that `ProtocolRules.tune()` enables. Stored runs refer to this set by name, so it must never change.
  package static let tuned: OptionalSettings = [.eager, .avoidStalls, .votesByID, .mergeMessages, .boundProposals]

  /// The optional settings of `Config.recommended(id:)`. Later releases may add to them, so stored runs list them one by one.
  package static let recommended = OptionalSettings(of: Config.recommended(id: 1))

  /// The repairs of etcd/raft's accidents, which no paper has. Every new cluster has these.
  package static let repairs: OptionalSettings = [.shareCommit, .avoidMembershipStalls, .keepTimer]

  private var bits: UInt64 = 0

  package init(_ settings: [OptionalSetting]) {
    for setting in settings { self[setting] = true }
  }

  package init(arrayLiteral settings: OptionalSetting...) { self.init(settings) }

  /// The settings that are on in a node's configuration.
  package init(of config: Config) { self.init(OptionalSetting.allCases.filter { $0.declaration.isOn(config) }) }

  /// Whether a setting is on.
  package subscript(setting: OptionalSetting) -> Bool {
    get { bits & Self.bit(of: setting) != 0 }
    set { bits = newValue ? bits | Self.bit(of: setting) : bits & ~Self.bit(of: setting) }
  }

  private static func bit(of setting: OptionalSetting) -> UInt64 { 1 << UInt64(setting.rawValue) }

  package mutating func formUnion(_ other: OptionalSettings) { bits |= other.bits }

  /// The settings that are on, in the order of their declaration.
  package var enabled: [OptionalSetting] { OptionalSetting.allCases.filter { self[$0] } }

  /// Whether all of ``tuned`` is on.
  package var isTuned: Bool {
    get { bits & Self.tuned.bits == Self.tuned.bits }
    set { bits = newValue ? bits | Self.tuned.bits : bits & ~Self.tuned.bits }
  }

  /// Whether all of ``recommended`` is on, apart from `keep-timer`, which stored runs may lack.
  package var isRecommended: Bool { Self.recommended.bits & ~bits & ~Self.bit(of: .keepTimer) == 0 }

  /// The settings that are on, and that the word `tuned` does not already stand for.
  package var namedSeparately: [OptionalSetting] { isTuned ? enabled.filter { !Self.tuned[$0] } : enabled }

  /// A setting that is on and requires check-quorum, if there is one.
  package var needingCheckQuorum: OptionalSetting? { enabled.first { $0.declaration.needsTimeouts } }

  package func filter(_ isIncluded: (OptionalSetting.Declaration) -> Bool) -> OptionalSettings {
    OptionalSettings(enabled.filter { isIncluded($0.declaration) })
  }

  /// Adds the settings without which the rules in `broken` would have no effect.
  package func including(_ broken: BrokenRules) -> OptionalSettings {
    if broken.isSound { return self }
    var result: OptionalSettings = self
    for setting in OptionalSetting.allCases where !broken.isDisjoint(with: setting.declaration.guards) {
      result[setting] = true
      result.bits |= setting.declaration.guardsNeed.bits
    }
    return result
  }

  /// Turns the settings on in a node's configuration.
  package func apply(to config: inout Config) {
    for setting in enabled { setting.declaration.set(&config, true) }
  }
}
