import Raft

/// What messages are called: as etcd/raft's code does, or as the Raft paper does. Commands take both.
public enum MessageNames: String, CaseIterable, Sendable {
  /// `MsgApp`, `MsgVote`, `MsgSnap`
  case etcd
  /// `AppendEntries`, `RequestVote`, `InstallSnapshot`
  case paper

  /// The scheme for text that is being rendered. Set it with ``render(_:)``.
  @TaskLocal public static var current: MessageNames = .etcd

  /// Runs `body` with this scheme. Kinds are translated where they are put into text, so a user's own words never change.
  public func render<Result>(_ body: () throws -> Result) rethrows -> Result { try Self.$current.withValue(self, operation: body) }

  public func name(of kind: MessageKind) -> String {
    guard self == .paper else { return "\(kind)" }
    // The paper describes RPCs, so it has no names for responses.
    return switch kind {
    case .append: "AppendEntries"
    case .appendResponse: "AppendEntriesReply"
    case .vote: "RequestVote"
    case .voteResponse: "RequestVoteReply"
    case .preVote: "RequestPreVote"
    case .preVoteResponse: "RequestPreVoteReply"
    case .snapshot: "InstallSnapshot"
    case .propose: "Proposal"
    case .fastProposal: "FastProposal"
    default: String("\(kind)".dropFirst(3)).replacing("Resp", with: "Reply")
    }
  }

  /// What is shown in place of each of etcd/raft's names.
  public var replacements: [String: String] { self == .etcd ? [:] : Self.paperReplacements }

  private static let paperReplacements = Dictionary(uniqueKeysWithValues: MessageKind.allCases.map { ("\($0)", paper.name(of: $0)) })

  /// The kind that is called so in any of them; capital letters do not matter.
  package static func kind(_ word: String) -> MessageKind? {
    MessageKind.travelling.first { kind in allCases.contains { $0.name(of: kind).lowercased() == word.lowercased() } }
  }
}
