import ClusterView
import Raft
import TerminalUI

/// The texts of a fan. Senders join a vertical trunk from the left, and arrows leave it to the right.
struct FanShape {
  /// Where a wire meets a node's row.
  struct End {
    let node: NodeID
    let message: MessageView
    /// A sender's answer, or what became of the message at its receiver.
    var text: StyledText
    /// The ways to say what the receiver did, longest first.
    var deeds: [StyledText] = []
  }

  let fan: Fan
  let label: FanLabel
  let role: StyleRole
  /// The ways to say what made the sender send, longest first. Empty if a message or a client did.
  let openings: [StyledText]
  private(set) var senders: [End] = []
  private(set) var receivers: [End] = []
  /// The width that the label needs for the messages in flight that have no wires of their own. 0 if there are none.
  let ridersWidth: Int
  private(set) var answerWidth: Int = 0
  private(set) var fateWidth: Int = 1
  /// The width that the deeds need.
  private var deedsWidth: Int = 0
  /// The width that a refusal's reason needs to the right of the trunk.
  var reasonWidth: Int = 0

  init(_ fan: Fan, openings: [StyledText], _ style: WaveStyle) {
    self.fan = fan
    self.openings = openings
    label = FanLabel(fan, isRepeated: openings.first?.plain == "resends", style)
    ridersWidth = style.namesLiveRiders && fan.riders.contains { $0.isLive } ? label.widthNamingRiders + 1 : 0
    let firstRole = fan.first.content.role
    role = fan.ownMessages.allSatisfy { $0.content.role == firstRole } ? firstRole : .message
    let sent = (fan.isReply ? fan.wires : [fan.wires[0]]).map { $0.message }
    let senderIDs = sent.map { $0.from }
    let isAnswerInLabel = fan.isReply && !fan.isBookkeeping && fan.hasOneAnswer
    for (position, message) in sent.enumerated() where senderIDs.firstIndex(of: message.from) == position {
      let end = sender(of: message, count: senderIDs.count { $0 == message.from }, isAnswerInLabel: isAnswerInLabel, style)
      senders.append(end)
      answerWidth = max(answerWidth, end.text.columns)
    }
    for wires in fan.isReply ? [fan.wires] : fan.wires.map({ [$0] }) {
      let message = Self.furthest(of: wires)
      var end = End(node: message.to, message: message, text: fate(message.status, style))
      let cameSecond = !fan.isReply && wires[0].notes.contains { $0.kind == .earlierRival }
      let isExpectedLoss = message.status == .lost && style.downNodes.contains(message.to)
      if cameSecond || isExpectedLoss { end.text = end.text.restyled { _ in Style(.dim) } }
      end.deeds = deeds(on: wires, style)
      receivers.append(end)
      fateWidth = max(fateWidth, end.text.columns)
      guard let deed = end.deeds.last else { continue }
      // A reason or a change of leader is worth its width. Among numbered delays, a commit can do with a check mark.
      let kinds: [BoardNote.Kind] = [.violation, .election, .stepDown, .refusal] + (style.hasTitles ? [] : [.commit, .answer])
      let isNews = wires.flatMap { $0.notes }.contains { kinds.contains($0.kind) }
      guard isNews else { continue }
      let hasSpareLine = style.nodesWithSpareLine.contains(message.to)
      let isRefused = !fan.isReply && wires[0].notes.contains { $0.kind == .refusal }
      if isRefused && hasSpareLine { reasonWidth = max(reasonWidth, deed.columns) }
      deedsWidth = max(deedsWidth, deed.columns + 1 + (hasSpareLine ? 1 : answerWidth + Self.bareWidth))
    }
  }

  /// While a run plays, replies share a fan although they have come unequally far.
  private static func furthest(of wires: [Fan.Wire]) -> MessageView {
    let wire = wires.first { $0.message.status == .received } ?? wires.first { $0.message.status == .inFlight }
    return (wire ?? wires[0]).message
  }

  /// A piece of wire, the trunk, an arrowhead and the gap to the next fan.
  static let bareWidth: Int = 4

  /// After one space, the next label would read as the same.
  private static let labelGap: Int = 2

  var wiresWidth: Int { answerWidth + Self.bareWidth + fateWidth - 1 }

  /// Each width includes the gap to the next fan.
  var widthMin: Int { max(wiresWidth, label.widthMin + 1, ridersWidth, deedsWidth) }
  /// The width at which the label is whole, and stands apart from the next.
  var widthLegible: Int { max(widthMin, label.widthWanted + Self.labelGap) }
  var widthWanted: Int { max(widthLegible, max(wiresWidth, reasonWidth + 1) + (openings.first?.columns ?? 0)) }
  /// Rivals share the name of their kind.
  var widthMinAmongRivals: Int { max(wiresWidth, label.rivalsName.columns + 1, ridersWidth) + (fan.isElection ? 1 : 0) }

  private func sender(of message: MessageView, count: Int, isAnswerInLabel: Bool, _ style: WaveStyle) -> End {
    let content = message.content
    var text = content.answer
    if content.hasEntries && fan.isReply && !content.isForeign {
      let name = style.values.name(of: content)
      text = content.kind == .voteResponse ? "yes (\(name))" : name
      if content.kind == .fastVote && isAnswerInLabel { text = "" }
    }
    if content.kind != fan.first.content.kind { text = "ack" }
    if count > 1 { text += (text.isEmpty ? "" : " ") + "×\(count)" }
    let answer = style.word(text).cut(toColumns: max(style.width / 2, 1), ellipsis: style.glyphs.ellipsis)
    return End(node: message.from, message: message, text: StyledText(answer, content.isRefusal ? .linkCut : content.role))
  }

  private func fate(_ status: MessageView.Status, _ style: WaveStyle) -> StyledText {
    let fate: StyledText =
      switch status {
      case .received: StyledText("▶", role)
      case .inFlight: StyledText("▷", .title)
      case .blocked, .waited: StyledText(style.usesPaperNames ? "blocked" : "ø", .linkCut, .bold)
      case .lost: StyledText("lost", .linkCut)
      case .held: StyledText("held", .messageHeld)
      case .unknown: StyledText("?", role)
      }
    return style.glyphs.show(fate)
  }

  /// - Parameter wires: The wires that end at one node.
  private func deeds(on wires: [Fan.Wire], _ style: WaveStyle) -> [StyledText] {
    // The entries and the replies tell which rival came first.
    let notes = wires.flatMap { $0.notes }.filter { $0.kind != .earlierRival }
    if notes.isEmpty { return [] }
    var parts: [StyledText] = []
    // A change of leader, a commit or a refusal is the news, whatever else the node did.
    let ordered = notes.filter { [.violation, .election, .stepDown, .commit, .refusal].contains($0.kind) } + notes
    for text in ordered.map(style.text) where !parts.contains(where: { $0.plain == text.plain }) { parts.append(text) }
    guard let first = parts.first else { return [] }
    var forms = [parts.dropFirst().reduce(first) { $0 + ", " + $1 }, first]
    let isOutcome = ordered.first?.kind == .commit || ordered.first?.kind == .answer
    if isOutcome && style.hasTitles {
      forms.append(StyledText(style.glyphs.tick, .committedFast, .bold))
    }
    return forms
  }
}
