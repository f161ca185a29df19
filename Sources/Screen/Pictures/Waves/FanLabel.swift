import ClusterView
import Raft
import TerminalUI

/// The words above a fan.
struct FanLabel {
  let lines: [String]
  /// False if there was no room to name the messages that ride with the fan.
  let namesRiders: Bool

  init(_ fan: Fan, _ style: WaveStyle) {
    let content = fan.first.content
    var kind = fan.label.kind
    var subject = content.isForeign ? fan.label.subject : Self.subject(of: fan, style)
    if let name = style.nameOfKind, !content.isForeign {
      kind = name(content.kind) + (content.isCopy ? " copy" : "")
      if content.isRefusal && content.answer.isEmpty { subject = "refused" }
    } else if style.usesPaperNames, let name = content.paperName {
      kind = name
      if content.kind == .vote || content.kind == .readIndex { subject = content.detail }
    } else if content.kind == .voteResponse && !content.isForeign {
      kind = "reply"
      subject = ""
    } else if content.isCopy {
      kind = content.kind == .fastVote ? "vote" : "ack"
      subject = "copy"
    }

    let room = style.isNarrow ? max(WaveStyle.titleWidth, kind.columns) : .max
    // Without the space, a narrow label stays apart from the next one.
    let ownVote = style.isNarrow ? "+vote" : " +vote"
    let riders = fan.riders.first?.content.kind == .fastVote ? [ownVote] : [" +" + style.glyphs.tick, "+" + style.glyphs.tick]
    var rider = fan.riders.isEmpty ? "" : riders.first { subject.columns + $0.columns <= room }
    let isOnlyKind = style.namesOnlyKinds && content.purpose != .election && !content.isForeign
    if isOnlyKind && content.purpose != .other {
      subject = ""
      rider = nil
    }
    namesRiders = rider != nil
    lines = style.label(kind, subject + (rider ?? ""))
  }

  private static func subject(of fan: Fan, _ style: WaveStyle) -> String {
    let content = fan.first.content
    if content.kind == .fastVote {
      if fan.isBookkeeping { return "again" }
      // A vote's value stands at its sender, and its mark beside the entry.
      guard style.isNarrow else { return fan.label.subject }
      return content.index.map { "at \($0)" } ?? ""
    }
    if content.kind == .vote && style.isNarrow { return fan.label.subject.columns > WaveStyle.titleWidth ? "vote" : fan.label.subject }
    if content.hasEntries && !fan.isReply { return style.values.name(of: content) }
    guard let index = content.index else { return fan.label.subject }
    if fan.isReply { return style.isNarrow ? "at \(index)" : fan.label.subject }
    guard style.isNarrow && !style.usesPaperNames else { return fan.label.subject }
    let long = "\(style.glyphs.tick) at \(index)"
    return long.columns <= WaveStyle.titleWidth ? long : "\(style.glyphs.tick) \(index)"
  }
}
