import Raft
import Simulation
import TextFormats

/// The naming scheme used to display message kinds. Commands accept the names of both schemes.
package enum MessageNames: String, CaseIterable, Sendable {
  /// The names used by etcd/raft, such as `MsgApp`, `MsgVote` and `MsgSnap`.
  case etcd
  /// The RPC names used in the Raft paper, such as `AppendEntries`, `RequestVote` and `InstallSnapshot`.
  case paper
  /// The words of the pictures, such as `append` and `ack`. Only sentences for an audience use them, and those omit message numbers.
  case plain

  /// The schemes that the user can choose.
  package static let allCases: [MessageNames] = [.etcd, .paper]

  package func name(of kind: MessageKind) -> String {
    if self == .plain { return Self.plainName(of: kind) }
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
    default: String("\(kind)".dropFirst(3)).replacing(text: "Resp", with: "Reply")
    }
  }

  /// Names one message, such as `MsgApp #12`, or `the append` for an audience.
  package func name(of kind: MessageKind, number: Int) -> String {
    self == .plain ? "the \(name(of: kind))" : "\(name(of: kind)) #\(number)"
  }

  /// The plain word for some messages. A rejection is neither a vote nor an ack.
  package static func plainName(of messages: [Message]) -> String {
    guard let kind = messages.first?.kind, messages.allSatisfy({ $0.kind == kind }) else { return "message" }
    let namesConsent = kind == .fastVote || kind == .appendResponse
    return namesConsent && messages.contains { $0.reject } ? "reply" : plainName(of: kind)
  }

  private static func plainName(of kind: MessageKind) -> String {
    switch kind {
    case .propose: "forward"
    case .fastProposal: "proposal"
    case .fastVote: "vote"
    case .append: "append"
    case .appendResponse: "ack"
    case .vote: "vote request"
    case .voteResponse: "vote reply"
    case .preVote: "pre-vote"
    case .preVoteResponse: "pre-vote reply"
    case .snapshot: "snapshot"
    case .heartbeat: "heartbeat"
    case .heartbeatResponse: "heartbeat ack"
    case .readIndex: "read request"
    case .readIndexResponse: "read reply"
    case .timeoutNow: "campaign now"
    case .transferLeader: "transfer"
    default: "\(kind)"
    }
  }

  /// Maps etcd/raft's message names to their equivalents in this naming scheme. Used to translate static text, such as the help text.
  package var replacements: [String: String] { self == .paper ? Self.paperReplacements : [:] }

  /// Replaces etcd/raft's message names in `text` with the names of this naming scheme. Use it for text produced by a lower layer. The text
  /// must not contain user-supplied values, because a value that looks like a message name would be replaced too.
  func translatingKinds(in text: String) -> String {
    ScalarScanner.replacing(in: text) { scanner in
      guard scanner.take("Msg") else { return nil }
      let name: String = "Msg" + scanner.take { $0.isASCII && $0.properties.isAlphabetic }
      return replacements[name] ?? name
    }
  }

  private static let paperReplacements = Dictionary(uniqueKeysWithValues: MessageKind.allCases.map { ("\($0)", paper.name(of: $0)) })

  /// The names that etcd/raft and the Raft paper use for the messages that are sent between nodes.
  static let networkKindNames: [String] = allCases.flatMap { MessageKind.networkKinds.map($0.name) }

  private static let kindsByKey: [String: MessageKind] = {
    var kinds: [String: MessageKind] = [:]
    func add(_ key: String, _ kind: MessageKind) { if kinds[key] == nil { kinds[key] = kind } }
    for kind in MessageKind.networkKinds {
      let code: String = etcd.name(of: kind)
      let rpc: String = paper.name(of: kind)
      let replies: [String] = ["Response", "Resp"].map { rpc.replacing(text: "Reply", with: $0) }
      for name in [code, String(code.dropFirst(3)), rpc] + replies { add(Keyword.key(name), kind) }
    }
    let shortNames: KeyValuePairs<String, MessageKind> = [
      "append": .append, "ack": .appendResponse, "heartbeatack": .heartbeatResponse, "forward": .propose, "propose": .fastProposal,
      "snapshot": .snapshot,
    ]
    for (name, kind) in shortNames { add(name, kind) }
    return kinds
  }()

  /// Looks up a message kind by its name in either scheme, ignoring case and an optional `Msg` prefix. The short names shown on the screen,
  /// such as `append` and `ack`, are accepted too.
  package static func kind(_ word: String) -> MessageKind? { kindsByKey[Keyword.key(word)] }
}
