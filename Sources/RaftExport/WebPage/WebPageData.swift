import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TextFormats

/// What a web page has to know of a run, as JSON.
///
/// Of the nodes only what an event changes is written, so that a run of a thousand events stays well below a megabyte.
enum WebPageData {
  /// - Parameter stops: the places of a lesson where the reader stops; none for a run alone.
  static func text(of run: Run, stops: [LessonStop] = []) -> String {
    var replay = run
    replay.seek(to: 0)
    var nodes = WebPageNodes()
    var events = [event(replay, &nodes, isQuiet: false)]
    let end = finished(run)
    let timeSpace = end.timeSpace(from: 1)
    var quiet = timeSpace.moments[...]
    while !replay.isAtHead {
      replay.stepForward()
      events.append(event(replay, &nodes, isQuiet: quiet.popFirst()?.isQuiet ?? false))
    }
    return JSONText.object(
      [
        ("nodes", JSONText.array(end.nodeIDs.map { JSONText.string(nodeName($0)) })), ("start", "\(opening(of: run))"),
        ("events", JSONText.array(events)), ("messages", JSONText.array(timeSpace.messages.map { message($0, in: end) })),
        ("marks", JSONText.array(timeSpace.marks.map(mark))),
      ] + (stops.isEmpty ? [] : [("stops", JSONText.array(stops.map(stop)))]))
  }

  /// The event at which the page of a run opens.
  private static func opening(of run: Run) -> Int {
    run.cursor > 0 ? run.cursor : run.milestones.first { $0.kind == .election }?.event ?? run.eventCount
  }

  private static func finished(_ run: Run) -> Run {
    var end = run
    end.seek(to: run.eventCount)
    return end
  }

  private static func event(_ run: Run, _ nodes: inout WebPageNodes, isQuiet: Bool) -> String {
    let start = "The cluster starts: nobody leads, all logs are empty."
    let lines =
      run.cursor == 0
      ? [JSONText.array([JSONText.string(""), JSONText.string("neutral"), JSONText.string(start)])] : run.lines(of: run.cursor).map(line)
    var members = [("lines", JSONText.array(lines))]
    if let changes = nodes.changes(in: run.view()) { members.append(("nodes", changes)) }
    if isQuiet { members.append(("quiet", "1")) }
    if run.cursor > 0, run.record(of: run.cursor)?.milestones.isEmpty == false { members.append(("milestone", "1")) }
    return JSONText.object(members)
  }

  private static func line(_ line: EventLine) -> String {
    JSONText.array([
      JSONText.string(line.node.map { nodeName($0) } ?? ""), JSONText.string("\(line.kind)"), JSONText.string(line.text),
    ])
  }
}

extension WebPageData {
  private static func stop(_ stop: LessonStop) -> String {
    var members = [
      ("event", "\(stop.event)"), ("page", "\(stop.pageNumber)"), ("title", JSONText.string(stop.title)),
      ("commands", JSONText.string(stop.commands.joined(separator: " · "))),
      ("paragraphs", JSONText.array(stop.paragraphs.map { JSONText.string($0.plainText) })), ("reveals", "\(stop.isReveal)"),
    ]
    if let question = stop.question {
      let options = question.options.map { JSONText.array([JSONText.string($0.text), "\($0.isRight)"]) }
      members.append(("question", JSONText.object([("text", JSONText.string(question.text)), ("options", JSONText.array(options))])))
    }
    return JSONText.object(members)
  }
}

extension WebPageData {
  /// `[from, to, kind, sent by event, ended by event, fate, words]`.
  private static func message(_ message: TimedMessage, in run: Run) -> String {
    let item = message.item
    return JSONText.array([
      JSONText.string(nodeName(item.sender)), JSONText.string(nodeName(item.message.to)), JSONText.string(style(item.message.kind)),
      "\(item.sentByEvent)", message.endEvent.map { "\($0)" } ?? "null", JSONText.string(word(for: message.fate)),
      JSONText.string("\(item.message.kind) \(item.number): \(run.text(of: item))"),
    ])
  }

  /// What became of a message, as a page's styles call it.
  static func word(for fate: TimedMessage.Fate) -> String {
    switch fate {
    case .arrived: "arrived"
    case .lost: "lost"
    case .onItsWay: "waiting"
    }
  }

  /// How a line for a kind of message is drawn.
  static func style(_ kind: MessageKind) -> String {
    switch kind {
    case .fastProposal, .fastVote: "fast"
    case .append, .appendResponse, .snapshot: "append"
    case .vote, .voteResponse, .preVote, .preVoteResponse: "vote"
    default: "other"
    }
  }

  /// `[node, event, sign, words]`.
  private static func mark(_ mark: LaneMark) -> String {
    let (sign, words) = text(of: mark.kind)
    return JSONText.array([JSONText.string(nodeName(mark.node)), "\(mark.event)", JSONText.string(sign), JSONText.string(words)])
  }

  /// The sign for something that happened at a node, and what it means.
  static func text(of kind: LaneMark.Kind) -> (sign: String, words: String) {
    switch kind {
    case .proposes(let value): ("◇", "proposes ‘\(value)’")
    case .reads: ("?", "asks for a read")
    case .campaigns(let term): ("△", "starts an election in term \(term)")
    case .elected(let term): ("▲", "is elected in term \(term)")
    case .decides(let index): ("◆", "decides index \(index)")
    case .recovers(let index): ("◆", "recovers index \(index)")
    case .commits(let indexes, .fast): ("!", "commits \(text(of: indexes)) on the fast track")
    case .commits(let indexes, .classic): ("=", "commits \(text(of: indexes)) on the classic track")
    case .crashes: ("×", "crashes")
    case .starts: ("○", "starts")
    case .cut: ("/", "a link is cut")
    case .mended: ("~", "a link is mended")
    case .snapshot(let index): ("▒", "has a snapshot up to \(index)")
    case .halts: ("×", "stops itself")
    }
  }

  private static func text(of indexes: ClosedRange<LogIndex>) -> String {
    indexes.count == 1 ? "\(indexes.lowerBound)" : "\(indexes.lowerBound)–\(indexes.upperBound)"
  }
}
