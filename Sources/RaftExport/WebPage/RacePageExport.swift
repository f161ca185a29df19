import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TextFormats

/// A race as one web page that needs nothing else: the proposals as pairs of bars, and below them the messages of both lanes on one axis of time.
public enum RacePageExport {
  /// What is shown behind the last commit, in microseconds: how the others learn of it.
  private static let closingMicroseconds: UInt64 = 25_000

  /// The page; the story begins with the first proposal.
  public static func text(of race: Race, title: String) -> String {
    let rows = race.rows
    let start = rows.first?.proposedAt ?? 0
    let ends = rows.map { $0.proposedAt + max($0.fastProgress.microseconds, $0.classicProgress.microseconds) }
    let story = start...max(ends.max() ?? race.time, start) + closingMicroseconds
    let lanes = [
      lane(race.fast, from: rows.first?.fast.proposedByEvent ?? 1, story, race.traffic.fast),
      lane(race.classic, from: rows.first?.classic.proposedByEvent ?? 1, story, race.traffic.classic),
    ]
    let data = JSONText.object([
      ("nodes", JSONText.array(race.fast.nodeIDs.map { JSONText.string(nodeName($0)) })),
      ("end", "\(story.upperBound - story.lowerBound)"), ("proposals", JSONText.array(rows.map { proposal($0, in: story) })),
      ("lanes", JSONText.array(lanes)),
    ])
    return WebPageExport.page(PackageResources.race_page_html, title: title, data: data)
  }

  private static func proposal(_ row: RaceRow, in story: ClosedRange<UInt64>) -> String {
    JSONText.object([
      ("value", JSONText.string(row.tag)), ("node", JSONText.string(nodeName(row.request.client))),
      ("at", "\(row.proposedAt - story.lowerBound)"), ("fast", row.fast.microseconds.map { "\($0)" } ?? "null"),
      ("classic", row.classic.microseconds.map { "\($0)" } ?? "null"),
      ("reasons", JSONText.array(row.fast.fallBacks.map { JSONText.string("The fast track fell back: \($0.text).") })),
    ])
  }

  private static func lane(_ run: Run, from first: Int, _ story: ClosedRange<UInt64>, _ traffic: RaceTraffic) -> String {
    let picture = run.timeSpace(from: first)
    let times = Dictionary(uniqueKeysWithValues: picture.moments.map { ($0.event, $0.time) })
    let messages = picture.messages.filter { story.contains($0.item.sentAt) }.map { message($0, in: run, story) }
    let marks = picture.marks.compactMap { mark -> String? in
      guard let time = times[mark.event], story.contains(time) else { return nil }
      let (sign, words) = WebPageData.text(of: mark.kind)
      return JSONText.array([
        JSONText.string(nodeName(mark.node)), "\(time - story.lowerBound)", JSONText.string(sign), JSONText.string(words),
      ])
    }
    return JSONText.object([
      ("leader", JSONText.string(run.cluster.leader.map { nodeName($0) } ?? "")), ("traffic", JSONText.string(traffic.text)),
      ("messages", JSONText.array(messages)), ("marks", JSONText.array(marks)),
    ])
  }

  /// `[from, to, kind, sent, ended, fate, words]`, in microseconds of the story.
  private static func message(_ message: TimedMessage, in run: Run, _ story: ClosedRange<UInt64>) -> String {
    let item = message.item
    let end =
      switch message.fate {
      case .arrived(_, let time), .lost(_, let time, _): time
      case .onItsWay: item.dueAt
      }
    return JSONText.array([
      JSONText.string(nodeName(item.sender)), JSONText.string(nodeName(item.message.to)),
      JSONText.string(WebPageData.style(item.message.kind)), "\(item.sentAt - story.lowerBound)",
      "\(max(end, item.sentAt) - story.lowerBound)", JSONText.string(WebPageData.word(for: message.fate)),
      JSONText.string("\(item.message.kind) \(item.number): \(run.text(of: item))"),
    ])
  }
}
