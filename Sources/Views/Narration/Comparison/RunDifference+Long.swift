import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

// The difference at full length: where two branches part, who leads at their ends, and what became of each request.
extension RunDifference {
  private struct Fate: Equatable {
    let hasSucceeded: Bool
    let isLost: Bool
    /// Whether a new leader took the value over.
    let isKept: Bool
    let hasLostIndex: Bool
    let readValue: String?

    init(_ request: RequestRecord, in cluster: Cluster) {
      hasSucceeded = request.commit != nil || request.answer != nil
      isLost = request.loss != nil
      isKept = request.keptBy != nil
      hasLostIndex = request.lostIndex != nil || request.move(in: cluster.commits) != nil
      readValue = request.readValue
    }
  }

  private static let actionCountMax: Int = 4

  private var ends: [Run] { [old, new] }

  var comparison: Comparison {
    let names = ends.map { $0.branches[$0.branch].name }
    let shared = lastSharedEvent
    let requests = requestTopics
    let all = requests.differing + requests.alike
    var topics: [Topic] = []
    if ends.contains(where: { !$0.cluster.violations.isEmpty }) { topics.append(topic("Safety", Self.safety)) }
    let settings = topic("Settings") { $0.settings.line }
    topics.append(settings.differs ? settings : topic("They part after event \(shared)") { Self.parting(of: $0, after: shared) })
    topics.append(topic("Who leads", Self.leadership))
    return Comparison(
      title: "The ends of \(list(names))", names: names, conclusion: conclusion(differing: requests.differing.count, of: all.count),
      topics: topics + all, event: shared)
  }

  private func topic(_ heading: String, _ text: (Run) -> String) -> Topic {
    Topic(heading: heading, texts: ends.map(text))
  }

  private func conclusion(differing count: Int, of total: Int) -> String {
    let leadership =
      switch (old.cluster.leader, new.cluster.leader) {
      case (nil, nil): "Neither has a leader"
      case (let one?, let other?): one == other ? "\(nodeName(one)) leads in both" : "The leaders differ"
      default: "Only one has a leader"
      }
    if total == 0 { return leadership + ", and no client has made a request." }
    if count == 0 { return leadership + ", and every request ends alike." }
    let share = total == 1 ? "the only request" : "\(count) of \(total) requests"
    return "\(leadership), and \(share) \(count == 1 ? "ends" : "end") differently."
  }

  private static func safety(at end: Run) -> String {
    end.cluster.violations.first.map { "Violated at event \($0.event): \($0.explanation)." } ?? "No violation."
  }

  /// The first event that is the branch's own, and the actions after it.
  private static func parting(of end: Run, after shared: Int) -> String {
    let first = shared + 1
    guard first <= end.cursor else { return "It ends there." }
    var steps = [first...first]
    for event in (first...end.cursor).dropFirst() {
      guard let input = end.input(of: event), input.isIntervention else { continue }
      // One command, such as `drop all`, can make several events.
      let continuesStep = input.verbName == end.input(of: event - 1)?.verbName
      let start = continuesStep ? steps.removeLast().lowerBound : event
      steps.append(start...event)
    }
    var sentences = steps.prefix(Self.actionCountMax).map { Self.sentence(about: $0, in: end) }
    if steps.count > sentences.count {
      sentences.append(counted(steps.count - sentences.count, "more action follows", "more actions follow") + ".")
    }
    return (sentences + ["The branch ends at event \(end.cursor)."]).joined(separator: " ")
  }

  private static func sentence(about step: ClosedRange<Int>, in end: Run) -> String {
    let run = end.moved(to: step.upperBound)
    let start = step.lowerBound - 1
    guard let news = run.news(since: start), !news.isQuiet else {
      return QuietNews(step: StepFacts(run, since: start)).activity.asSentence + "."
    }
    return (news.items.first { $0.kind.isAction } ?? news.lead).sentence
  }

  private static func leadership(at end: Run) -> String {
    let leaders = end.cluster.nodes.compactMap { $0.raft }.filter { $0.role == .leader }.sorted { $0.term > $1.term }
    var sentences = leaders.map { leader in
      let verb = leader.replica.id == end.cluster.leader ? "leads" : "still acts as leader of"
      return "\(nodeName(leader.replica.id)) \(verb) term \(leader.term)."
    }
    if leaders.isEmpty { sentences = ["There is no leader."] }
    let down = Subject(end.cluster.nodes.filter { !$0.isAlive }.map { $0.id })
    if !down.nodes.isEmpty { sentences.append(down.says("are down.", one: "is down.")) }
    return sentences.joined(separator: " ")
  }

  /// A request ends alike if it has the same fate, on whichever track.
  private var requestTopics: (differing: [Topic], alike: [Topic]) {
    var differing: [Topic] = []
    var alike: [Topic] = []
    for key in keys {
      let absence = key.isRead ? "Never asked." : "Never proposed."
      let texts = zip(ends, oldEndings + newEndings).map { end, ending in
        ending.positions[key].map { Self.fate(ofRequestAt: $0, at: end) } ?? absence
      }
      let name = (key.isRead ? "The read of " : "") + key.value.newsName
      let topic = Topic(heading: name + (key.number > 1 ? ", request \(key.number)" : ""), texts: texts)
      let endsDifferently = differs { ending in ending.request(key).map { Fate($0, in: ending.cluster) } }
      if endsDifferently { differing.append(topic) } else { alike.append(topic) }
    }
    return (differing, alike.filter { $0.differs } + alike.filter { !$0.differs })
  }

  private static func fate(ofRequestAt position: Int, at end: Run) -> String {
    let request = end.cluster.requestHistory.records[position]
    let result = end.results(position..<position + 1)[0]
    let statement: String
    switch result.outcome {
    case .lost: statement = "Lost"
    case .waiting where result.isStranded: statement = "Stranded"
    case .waiting: statement = request.keptBy.map { "Kept by the new leader \(nodeName($0)), and still waiting" } ?? "Still waiting"
    case .read: statement = "Answered" + request.cost(until: request.answer)
    default:
      let isFast = end.cluster.commits.track(of: request.index) == .fast
      statement = "Committed \(isFast ? "fast " : "")at index \(request.index)" + request.cost(until: request.commit)
    }
    return statement + (result.reasons.first.map { ": " + $0 } ?? "") + "."
  }
}
