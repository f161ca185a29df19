import ClusterView
import Raft
import TerminalUI

/// Names what a board has no room for: messages in flight, and those that caused them.
struct UndrawnMessages {
  private struct Group {
    let name: String
    let hub: NodeID
    var links: [NodeLink] = []
  }

  private let view: ClusterView
  private let inFlight: [MessageView]
  private let drawsAnyInFlight: Bool
  private var causes: [MessageView] = []
  /// The causes that are no messages.
  private var timers: [BoardNote] = []
  private var repeatedVotes: Set<Int> = []

  /// More would not fit in the footer.
  private static let groupCountMax: Int = 6

  /// - Parameter leftOut: The messages in the network that no drawn fan shows.
  init(_ leftOut: [MessageView], beside drawn: [WaveColumn], in view: ClusterView) {
    self.view = view
    inFlight = leftOut.filter { $0.status == .inFlight }
    let drawnMessages = drawn.flatMap { $0.fan?.messages ?? [] }
    drawsAnyInFlight = drawnMessages.contains { $0.status == .inFlight }
    let drawnNotes = drawn.flatMap { $0.notes }
    var unexplained = Set((drawnMessages + inFlight).filter { $0.status == .inFlight }.map { $0.sentIn })
    unexplained.subtract(drawnMessages.filter { $0.status == .received }.compactMap { $0.endedIn })
    if inFlight.isEmpty && unexplained.isEmpty { return }
    for wave in view.waves {
      timers += wave.notesBefore.filter { unexplained.contains($0.event) && !drawnNotes.contains($0) }
      for fan in wave.fans {
        let isRepeat = fan.isBookkeeping && fan.first.content.kind == .fastVote
        for message in fan.messages {
          if isRepeat { repeatedVotes.insert(message.number) }
          if message.status == .received && unexplained.contains(message.endedIn ?? 0) { causes.append(message) }
        }
      }
    }
  }

  var inFlightTexts: [StyledText] { texts(of: inFlight, first: drawsAnyInFlight ? "also in flight: " : "in flight: ", later: "also ▷ ") }

  var causeTexts: [StyledText] {
    let actions = timers.compactMap { note in
      note.node.map { StyledText("cause: ", .dim) + StyledText(view.name(of: $0) + " " + note.text) }
    }
    return actions + texts(of: causes, first: "caused by: ", later: "and by: ")
  }

  private static func name(of content: MessageView.Content) -> String {
    let isBallot = content.kind == .voteResponse && !content.isForeign
    return isBallot ? "vote reply " + content.answer : content.summary
  }

  /// Each kind with its senders and receivers. Every text has a heading, because the footer may part them.
  private func texts(of messages: [MessageView], first: String, later: String) -> [StyledText] {
    groups(of: messages).enumerated().map { position, group in
      let senders = view.list(Set(group.links.map { $0.from }).sorted())
      let receivers = view.list(Set(group.links.map { $0.to }).sorted())
      let linkCount = Set(group.links).count
      var count = linkCount < group.links.count ? " (\(group.links.count) in all)" : ""
      if group.links.allSatisfy({ link in group.links.count { $0 == link } == 2 }) { count = " twice" }
      return StyledText(position == 0 ? first : later, .dim) + StyledText("\(group.name) \(senders)→\(receivers)\(count)")
    }
  }

  private func groups(of messages: [MessageView]) -> [Group] {
    var groups: [Group] = []
    for message in messages {
      let name = repeatedVotes.contains(message.number) ? "repeated vote" : Self.name(of: message.content)
      if let place = groups.firstIndex(where: { $0.name == name && $0.hub == message.hub }) {
        groups[place].links.append(message.link)
      } else if groups.count < Self.groupCountMax {
        groups.append(Group(name: name, hub: message.hub, links: [message.link]))
      }
    }
    return groups
  }
}
