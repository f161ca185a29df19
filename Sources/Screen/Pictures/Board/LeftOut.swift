import ClusterView
import Raft
import TerminalUI
import TextFormats

/// Counts the tallies and the messages in the network that a board does not draw. Those that can still change something are named.
struct LeftOut {
  private let tallyCount: Int
  private var kinds: [(name: String, count: Int)] = []
  private var slowCount: Int = 0
  private var blockedCount: Int = 0
  private var routineCount: Int = 0

  init(_ messages: [MessageView], tallyCount: Int, in view: ClusterView) {
    self.tallyCount = tallyCount
    guard !messages.isEmpty else { return }
    let bookkeeping = view.waves.flatMap { $0.fans }.filter { $0.isBookkeeping }
    let routine = Set(bookkeeping.flatMap { $0.messages }.map { $0.number })
    let slowNodes = view.nodes.filter { $0.slownessMicroseconds > 0 }.map { $0.id }
    var named: [MessageView] = []
    for message in messages {
      if message.status == .blocked {
        blockedCount += 1
      } else if message.isRoutine || message.isBookkeeping || routine.contains(message.number) {
        routineCount += 1
      } else if slowNodes.contains(message.from) || slowNodes.contains(message.to) {
        slowCount += 1
      } else {
        named.append(message)
      }
    }
    for name in named.map({ Self.name(of: $0.content) }) {
      if let position = kinds.firstIndex(where: { $0.name == name }) { kinds[position].count += 1 } else { kinds.append((name, 1)) }
    }
  }

  /// Longest first. Empty if everything is drawn.
  var forms: [StyledText] {
    var groups = kinds.map { (text: counted($0.count, $0.name), count: $0.count) }
    if tallyCount > 0 { groups.insert((tallyCount == 1 ? "1 tally" : "\(tallyCount) tallies", tallyCount), at: 0) }
    if slowCount > 0 { groups.append(("\(slowCount) slow", slowCount)) }
    if blockedCount > 0 { groups.append(("\(blockedCount) blocked", blockedCount)) }
    if routineCount > 0 { groups.append(("\(routineCount) routine", routineCount)) }
    guard !groups.isEmpty else { return [] }
    var forms: [String] = []
    for namedCount in (1...groups.count).reversed() {
      var parts = groups.prefix(namedCount).map { $0.text }
      let restCount = groups.dropFirst(namedCount).reduce(0) { $0 + $1.count }
      if restCount > 0 { parts.append("\(restCount) more") }
      forms.append("not drawn: " + parts.joined(separator: ", "))
    }
    let messageCount = groups.reduce(0) { $0 + $1.count } - tallyCount
    var shortest = ["+" + groups[0].text]
    if messageCount > 0 {
      let isAllBlocked = messageCount == blockedCount
      shortest = [isAllBlocked ? "\(messageCount) more blocked" : counted(messageCount, "more message"), "\(messageCount) more"]
    }
    return (forms + shortest).map { StyledText($0, .dim) }
  }

  private static func name(of content: MessageView.Content) -> String {
    if content.isForeign { return "message" }
    if content.isRefusal { return "refusal" }
    return switch content.kind {
    case .fastProposal, .propose: "proposal"
    case .fastVote, .voteResponse, .preVoteResponse: "vote"
    case .vote, .preVote: "vote request"
    case .append: "append"
    case .appendResponse: "ack"
    case .heartbeat: "heartbeat"
    case .heartbeatResponse: "heartbeat ack"
    case .snapshot: "snapshot"
    default: "message"
    }
  }
}
