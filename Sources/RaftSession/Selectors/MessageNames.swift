import Raft
import TextFormats

/// The naming scheme used to display message kinds. Commands accept the names of both schemes.
public enum MessageNames: String, CaseIterable, Sendable {
  /// The names used by etcd/raft, such as `MsgApp`, `MsgVote` and `MsgSnap`.
  case etcd
  /// The RPC names used in the Raft paper, such as `AppendEntries`, `RequestVote` and `InstallSnapshot`.
  case paper

  /// The naming scheme in effect for the text that is currently being rendered. Set it with ``render(_:)``.
  @TaskLocal public static var current: MessageNames = .etcd

  /// Runs `body` with ``current`` set to this scheme, so that `body` formats message kinds with this scheme's names. Text written by the
  /// user is not affected.
  public func render<Result>(_ body: () throws -> Result) rethrows -> Result { try Self.$current.withValue(self, operation: body) }

  public func name(of kind: MessageKind) -> String {
    guard self == .paper else { return "\(kind)" }
    // The paper describes RPCs and has no names for responses, so those get the suffix `Reply`.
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

  /// Maps etcd/raft's message names to their equivalents in this naming scheme. Used to translate static text, such as the help text.
  public var replacements: [String: String] { self == .etcd ? [:] : Self.paperReplacements }

  /// Replaces etcd/raft's message names in `text` with the names of this naming scheme. Use it for text produced by a lower layer. The text
  /// must not contain user-supplied values, because a value that looks like a message name would be replaced too.
  func translatingKinds(in text: String) -> String {
    text.replacing(/Msg[A-Za-z]+/) { replacements[String($0.output)] ?? String($0.output) }
  }

  private static let paperReplacements = Dictionary(uniqueKeysWithValues: MessageKind.allCases.map { ("\($0)", paper.name(of: $0)) })

  /// The names that etcd/raft and the Raft paper use for the messages that are sent between nodes.
  static let networkKindNames: [String] = allCases.flatMap { MessageKind.networkKinds.map($0.name) }

  private static let kindsByKey: [String: MessageKind] = Dictionary(
    MessageKind.networkKinds.flatMap { (kind: MessageKind) -> [(String, MessageKind)] in
      let (code, rpc): (String, String) = (etcd.name(of: kind), paper.name(of: kind))
      return [code, String(code.dropFirst(3)), rpc, rpc.replacing("Reply", with: "Response"), rpc.replacing("Reply", with: "Resp")].map {
        (Keyword.key($0), kind)
      }
    } + [
      ("append", .append), ("ack", .appendResponse), ("heartbeatack", .heartbeatResponse), ("forward", .propose),
      ("propose", .fastProposal), ("snapshot", .snapshot),
    ]
  ) { first, _ in first }

  /// Looks up a message kind by its name in either scheme, ignoring case and an optional `Msg` prefix. The short names shown on the screen,
  /// such as `append` and `ack`, are accepted too.
  package static func kind(_ word: String) -> MessageKind? { kindsByKey[Keyword.key(word)] }
}
