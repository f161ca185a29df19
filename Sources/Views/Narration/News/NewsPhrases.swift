import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Simulation
import TextFormats

/// The nodes that a sentence is about.
struct Subject {
  let nodes: [NodeID]

  init(_ nodes: [NodeID]) { self.nodes = Set(nodes).sorted() }

  var names: String { nodeNames(nodes) }
  var isOne: Bool { nodes.count == 1 }

  /// The names and a verb that agrees with them: `S1 votes`, `S1 and S2 vote`.
  func says(_ verb: String, one: String? = nil) -> String { "\(names) \(isOne ? one ?? verb + "s" : verb)" }

  /// `its log` or `their logs`.
  func own(_ noun: String) -> String { isOne ? "its \(noun)" : "their \(noun)s" }

  /// `S1's vote` or `the votes of S1 and S2`.
  func owning(_ noun: String) -> String { isOne ? "\(names)'s \(noun)" : "the \(plural(noun)) of \(names)" }
}

extension RequestRecord {
  /// ` after 2 delays` or, across an election or a timer, ` after 1.2 s`. Empty if the stage took no message.
  func cost(until stage: Stage?) -> String {
    guard let stage, stage.path.count > 0 else { return "" }
    return " after " + (stage.path.plainCount.map { counted($0, "delay") } ?? durationText(stage.time - time))
  }
}

extension EntryValue {
  /// The value as the news names it.
  var newsName: String { [self].newsNames }
}

extension [EntryValue] {
  /// More values than this are counted rather than named.
  private static var namedCountMax: Int { 5 }

  /// `‘x’ and ‘y’`, or `‘a’, ‘b’, ‘c’ and 7 more`.
  var newsNames: String {
    let named = count > Self.namedCountMax ? Array(prefix(Self.namedCountMax - 2)) : self
    let labels = ValueLabels(named.map { $0.tag }, length: 2 * ValueNames.labelLength)
    let names = named.map { value -> String in
      switch value {
      case .noop: "a no-op"
      case .membership: value.phrase
      default: "‘" + onOneLine(labels[value.tag]) + "’"
      }
    }
    return list(named.count < count ? names + ["\(count - named.count) more"] : names)
  }
}

extension NewsItem {
  /// An item about some nodes.
  init(_ kind: Kind, event: Int, _ tone: Headline.Tone, _ sentence: String, about subject: Subject) {
    self.init(kind, event: event, tone, sentence)
    nodes = subject.nodes
  }

  /// An item in the words of the event log, for what is too rare to need its own.
  init(_ kind: Kind, line: EventLine) {
    let statement = onOneLine(line.clauses?.statement ?? line.sentence)
    self.init(kind, event: line.event, line.kind.tone, statement.asSentence, cause: line.clauses?.cause)
    if let node = line.node { nodes = [node] }
  }
}
