import Raft
import TextFormats

/// The naming scheme for message kinds. Commands accept both.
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

  /// Maps etcd/raft's names to this scheme's, for the program's own fixed text.
  public var replacements: [String: String] { self == .etcd ? [:] : Self.paperReplacements }

  /// Translates the kinds in text that a lower layer wrote. The text must not contain a user's own words.
  func translatingKinds(in text: String) -> String {
    text.replacing(/Msg[A-Za-z]+/) { replacements[String($0.output)] ?? String($0.output) }
  }

  private static let paperReplacements = Dictionary(uniqueKeysWithValues: MessageKind.allCases.map { ("\($0)", paper.name(of: $0)) })

  /// Both names of every kind that crosses the network.
  static let travellingNames: [String] = allCases.flatMap { MessageKind.travelling.map($0.name) }

  private static let kindsByKey: [String: MessageKind] = Dictionary(
    MessageKind.travelling.flatMap { (kind: MessageKind) -> [(String, MessageKind)] in
      let (code, rpc): (String, String) = (etcd.name(of: kind), paper.name(of: kind))
      return [code, String(code.dropFirst(3)), rpc, rpc.replacing("Reply", with: "Response"), rpc.replacing("Reply", with: "Resp")].map {
        (Keyword.key($0), kind)
      }
    } + [
      ("append", .append), ("ack", .appendResponse), ("heartbeatack", .heartbeatResponse), ("forward", .propose),
      ("propose", .fastProposal), ("snapshot", .snapshot),
    ]
  ) { first, _ in first }

  /// The kind with this name in either scheme, in any letter case, with or without `Msg`. The screen's verbs count too.
  package static func kind(_ word: String) -> MessageKind? { kindsByKey[Keyword.key(word)] }
}
