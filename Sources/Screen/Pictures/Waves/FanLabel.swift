import ClusterView
import Raft
import TerminalUI

/// The words above a fan.
struct FanLabel {
  struct Form {
    let lines: [String]
    /// Whether it stands for the messages that travel beside the fan's, if there are any.
    let namesRiders: Bool
    let width: Int

    init(_ lines: [String], namesRiders: Bool) {
      self.lines = lines
      self.namesRiders = namesRiders
      width = lines.reduce(0) { max($0, $1.columns) }
    }
  }

  /// Longest first. Never empty.
  private var forms: [Form] = []
  /// The kind that rivals share if they have no room for a label each, and what then stands for this fan.
  private(set) var rivalsKind: String = ""
  private(set) var rivalsName: String = ""

  init(_ fan: Fan, isRepeated: Bool, _ style: WaveStyle) {
    let content = fan.first.content
    var kind = fan.label.kind
    var subjects = content.isForeign ? [fan.label.subject] : Self.subjects(of: fan, style)
    if let name = style.nameOfKind, !content.isForeign {
      kind = name(content.kind) + (content.isCopy ? " copy" : "")
      if content.isRefusal && content.answer.isEmpty { subjects = ["refused"] }
    } else if style.usesPaperNames, let name = content.paperName {
      kind = name
      if content.kind == .vote || content.kind == .readIndex { subjects = [content.detail] }
    } else if content.kind == .voteResponse && !content.isForeign {
      kind = "election"
      subjects = ["reply"]
    } else if content.isCopy {
      // The arrow tells that it goes to the proposer.
      kind = content.kind == .fastVote ? "vote" : "ack"
      if fan.ownMessages.count < fan.wires.count { kind = "vote, ack" }
    } else if isRepeated && content.kind == .fastProposal {
      subjects = [subjects[0] + " again"] + subjects
    }
    kind = style.word(kind)
    subjects = subjects.map(style.word)
    rivalsKind = kind == "request" ? "elect" : kind
    rivalsName = fan.isElection ? style.word(style.nameOfNode(fan.first.from) + "?") : subjects[subjects.count - 1]

    func addForm(_ subject: String, namesRiders: Bool) {
      let lines = style.hasTwoLabelLines ? [kind, subject] : [kind + " " + subject]
      forms.append(Form(subject.isEmpty ? [kind] : lines, namesRiders: namesRiders))
    }
    if let rider = fan.riders.first {
      let name = rider.content.kind == .fastVote ? "+vote" : "+commit"
      for gap in [" ", ""] { addForm(subjects[0] + gap + name, namesRiders: true) }
    }
    for subject in subjects { addForm(subject, namesRiders: fan.riders.isEmpty) }
    // The kind alone would be taken for another message.
    let needsSubject = content.purpose == .election || content.purpose == .other
    if !style.hasTwoLabelLines && !needsSubject { addForm("", namesRiders: fan.riders.isEmpty) }
  }

  /// Longest first. Never empty, but a subject may be.
  private static func subjects(of fan: Fan, _ style: WaveStyle) -> [String] {
    let content = fan.first.content
    if content.kind == .fastVote && fan.isBookkeeping { return ["again"] }
    if content.kind == .fastVote && content.isRefusal && content.value.isEmpty { return [fan.label.subject] }
    if content.kind == .fastVote && content.hasEntries && fan.hasOneAnswer {
      let name = style.values.name(of: content)
      return ["for " + name, name]
    }
    if content.kind == .vote { return [fan.label.subject, "vote"] }
    if content.hasEntries && !fan.isReply { return [style.values.name(of: content)] }
    guard let index = content.index else { return [fan.label.subject] }
    if fan.isReply { return ["index \(index)", "at \(index)"] }
    if style.usesPaperNames { return [fan.label.subject] }
    let tick = style.glyphs.tick
    // The first no-op is folded away, so its name would point at nothing.
    let value = index > 1 ? style.committedValue(index) : nil
    return value.map { ["\(style.values[$0]) \(tick)"] } ?? ["commit \(index)", "\(tick) at \(index)", "\(tick) \(index)"]
  }

  var widthMin: Int { forms[forms.count - 1].width }
  var widthNamingRiders: Int { forms.filter { $0.namesRiders }.map { $0.width }.min() ?? widthWanted }
  var widthWanted: Int { forms[0].width }

  func form(in width: Int) -> Form { forms.first { $0.width <= width } ?? forms[forms.count - 1] }
}

extension Fan {
  /// Whether every sender says the same, so that the label can say it for them.
  var hasOneAnswer: Bool { ownMessages.allSatisfy { $0.content.value == first.content.value } }

  /// The messages of the wires, without a leader's ack that stands among votes.
  var ownMessages: [MessageView] { wires.map { $0.message }.filter { $0.content.kind == first.content.kind } }
}
