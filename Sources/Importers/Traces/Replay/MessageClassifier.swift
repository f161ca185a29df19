import Raft

/// Determines a message's kind from its type name in the trace and from its fields.
///
/// The type name takes precedence, because a Go program may print every field, even those that the message's kind does not use.
struct MessageClassifier {
  private struct Name {
    /// The kind of request that the type name refers to. For a reply, this is the kind of request that it answers. Nil if the name is not
    /// recognized.
    var family: MessageKind?
    var isReply: Bool
  }

  private static let families: [(word: String, kind: MessageKind)] = [
    ("prevote", .preVote), ("fastprop", .fastProposal), ("fastvote", .fastVote), ("snap", .snapshot), ("heartbeat", .heartbeat),
    ("append", .append), ("msgapp", .append), ("vote", .vote),
  ]
  private static let replyWords: [String] = ["reply", "resp", "result", "rsp", "answer", "grant", "reject", "success", "fail"]
  private static let replies: [MessageKind: MessageKind] = [
    .preVote: .preVoteResponse, .vote: .voteResponse, .snapshot: .appendResponse, .heartbeat: .heartbeatResponse, .append: .appendResponse,
  ]

  private var names: [Symbol: Name] = [:]
  /// The request kinds whose replies have their own type name. For other kinds, replies are recognized by their fields.
  private(set) var namedReplies: Set<MessageKind> = []

  mutating func learn(_ type: Symbol?, _ symbols: SymbolTable) {
    guard let type, names[type] == nil else { return }
    let word: [UInt8] = symbols.bytes(of: type).prefix(200).map { $0 | 0x20 }.filter { (0x61...0x7A).contains($0) }
    func contains(_ part: String) -> Bool { word.indices.contains { word[$0...].starts(with: part.utf8) } }
    let hasSuffix: Bool = ["res", "rep", "ok", "ack"].contains { word.suffix($0.utf8.count).elementsEqual($0.utf8) }
    let name = Name(
      family: Self.families.first { contains($0.word) }?.kind, isReply: hasSuffix || Self.replyWords.contains(where: contains))
    names[type] = name
    if let family = name.family, name.isReply { namedReplies.insert(family) }
  }

  /// Returns the message's kind, or nil if it is unknown, and whether the kind was determined from the type name.
  func classify(_ send: SendReport) -> (kind: MessageKind?, isNamed: Bool) {
    let details: SendReport.Details = send.details
    let name: Name? = send.type.flatMap { names[$0] }
    guard let name, var family = name.family else { return (Self.kind(by: details, isReply: name?.isReply ?? false), false) }
    let hasAnswer: Bool = (family == .vote || family == .preVote ? details.granted : details.success) != nil
    let isReply: Bool = name.isReply || (hasAnswer && !namedReplies.contains(family))
    if family == .vote && details.isPreVote { family = .preVote }
    return (isReply ? Self.replies[family] ?? family : family, true)
  }

  private static func kind(by details: SendReport.Details, isReply: Bool) -> MessageKind? {
    switch (details.granted, details.success) {
    case (_?, _?): nil
    case (_?, nil): details.isPreVote ? .preVoteResponse : .voteResponse
    case (nil, _?): .appendResponse
    case (nil, nil) where isReply: nil
    case (nil, nil) where details.endIndex != nil: .append
    case (nil, nil): details.lastIndex == nil || details.lastTerm == nil ? nil : details.isPreVote ? .preVote : .vote
    }
  }
}
