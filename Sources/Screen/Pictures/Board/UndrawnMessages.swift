import ClusterView
import Raft
import TerminalUI

/// Names what a board has no room for: messages in flight, and what caused them.
struct UndrawnMessages {
  private struct Group {
    let name: String
    var messages: [MessageView]
  }

  private let view: ClusterView
  private let undrawn: [MessageView]
  private let drawsAnyInFlight: Bool
  /// The drawn messages in flight whose cause is not drawn.
  private let unexplained: [MessageView]
  /// What happened in each event that sent one of those messages.
  private var causes: [Int: String] = [:]
  private var repeatedVotes: Set<Int> = []

  /// More would not fit in the footer.
  private static let groupCountMax: Int = 6

  /// - Parameter leftOut: The messages in the network that no drawn fan shows.
  init(_ leftOut: [MessageView], beside columns: [WaveColumn], in view: ClusterView) {
    self.view = view
    undrawn = leftOut.filter { $0.status == .inFlight }
    let drawn = columns.flatMap { $0.fan?.messages ?? [] }
    var drawnEvents = drawn.compactMap { $0.status == .received ? $0.endedIn : nil }
    drawnEvents += columns.flatMap { $0.notes }.map { $0.event }
    drawsAnyInFlight = drawn.contains { $0.status == .inFlight }
    unexplained = drawn.filter { $0.status == .inFlight && !drawnEvents.contains($0.sentIn) }
    let events = Set((undrawn + unexplained).map { $0.sentIn })
    if events.isEmpty { return }
    for wave in view.waves { findCauses(of: events, in: wave) }
  }

  /// Each kind with its senders and receivers, and with its cause if that fits in `width`.
  func inFlightTexts(width: Int) -> [StyledText] {
    groups(of: undrawn).enumerated().map { position, group in
      let heading = drawsAnyInFlight || position > 0 ? "also in flight: " : "in flight: "
      let text = StyledText(heading, .dim) + StyledText(group.name + " " + route(of: group))
      guard let cause = cause(of: group) else { return text }
      let explained = text + StyledText(" after " + cause, .dim)
      return explained.columns <= width ? explained : text
    }
  }

  var causeTexts: [StyledText] {
    groups(of: unexplained).compactMap { group in
      cause(of: group).map { StyledText("\(group.name) was sent after \($0)", .dim) }
    }
  }

  private mutating func findCauses(of events: Set<Int>, in wave: Wave) {
    let firstEvent = events.min() ?? 0
    for note in wave.notesBefore where events.contains(note.event) {
      if let node = note.node { causes[note.event] = "“\(view.name(of: node)) \(note.text)”" }
    }
    for fan in wave.fans {
      let isRepeat = fan.isBookkeeping && fan.kind == .fastVote
      guard isRepeat || fan.contains(where: { $0.endedIn ?? 0 >= firstEvent }) else { continue }
      for message in fan.messages {
        if isRepeat { repeatedVotes.insert(message.number) }
        guard message.status == .received, let event = message.endedIn, events.contains(event) else { continue }
        causes[event] = "\(view.name(of: message.from))'s \(name(of: message))"
      }
    }
  }

  private func cause(of group: Group) -> String? {
    var names: [String] = []
    for message in group.messages {
      if let name = causes[message.sentIn], !names.contains(name) { names.append(name) }
    }
    return names.isEmpty ? nil : names.joined(separator: " and ")
  }

  private func route(of group: Group) -> String {
    var senders: [NodeID] = []
    var receivers: [NodeID] = []
    for message in group.messages {
      if !senders.contains(message.from) { senders.append(message.from) }
      if !receivers.contains(message.to) { receivers.append(message.to) }
    }
    // One of the two lists has only the hub.
    let hasSharedLinks = senders.count * receivers.count < group.messages.count
    return "\(view.list(senders.sorted()))→\(view.list(receivers.sorted()))" + (hasSharedLinks ? " (\(group.messages.count) of these)" : "")
  }

  private func name(of message: MessageView) -> String {
    if repeatedVotes.contains(message.number) { return "repeated vote" }
    let content = message.content
    let isBallot = content.kind == .voteResponse && !content.isForeign
    return isBallot ? "vote reply " + content.answer : content.summary
  }

  private func groups(of messages: [MessageView]) -> [Group] {
    var groups: [Group] = []
    for message in messages {
      let name = name(of: message)
      if let place = groups.firstIndex(where: { $0.name == name && $0.messages[0].hub == message.hub }) {
        groups[place].messages.append(message)
      } else if groups.count < Self.groupCountMax {
        groups.append(Group(name: name, messages: [message]))
      }
    }
    return groups
  }
}
