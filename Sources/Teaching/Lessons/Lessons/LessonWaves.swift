import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Tells the messages that a lesson has spoken of from the next wave, which is already in flight but belongs to a later page.
struct LessonWaves: Sendable {
  private static let phrasesAboutMessages: [String] = ["in flight", "on its way", "on their way", "on the way"]

  /// The messages that earlier stops have spoken of. They stay in the picture until they arrive.
  private var shown: Set<MessageNumber> = []
  /// The messages that commands such as `propose` and `campaign` have sent since the previous stop.
  private var started: Set<MessageNumber> = []
  /// Whether a delivery has followed those commands. What is left of their messages is then not the subject of the page.
  private var hasMovedOn: Bool = false
  private var inFlight: Set<MessageNumber> = []

  /// Notes the messages that the command just performed has sent.
  mutating func noteCommand(in run: Run) {
    let earlier = inFlight
    inFlight = Set(run.cluster.network.messages.map { $0.number })
    switch run.input(of: run.cursor) {
    case nil, .persist?, .tick?: break
    case .deliver?: hasMovedOn = true
    default:
      let sent = inFlight.subtracting(earlier)
      started.formUnion(sent)
      if !sent.isEmpty { hasMovedOn = false }
    }
  }

  /// Returns the messages to leave out of the picture of the stop at the run's cursor.
  mutating func hiddenMessages(at stop: LessonStop, in run: Run) -> Set<MessageNumber> {
    let named = spokenOf(at: stop, in: run)
    let cluster = run.cluster
    let canArrive = Set(cluster.network.messages.filter { cluster.node($0.message.to)?.isAlive == true }.map { $0.number })
    let implied = named.isEmpty ? started.intersection(canArrive) : []
    // A page that names no messages is about those that arrive during it, not those that an earlier page has left in flight.
    let records = run.records(ofEventsAfter: stop.firstEvent)
    let hasArrivals = records.contains { record in record.delivered.map { shown.contains($0.number) } == true }
    let carriedOver = named.isEmpty && hasArrivals ? [] : shown
    let hidden = inFlight.subtracting(carriedOver).subtracting(named).subtracting(implied)
    shown = shown.union(named).union(hasMovedOn ? [] : implied).intersection(canArrive)
    started = []
    return hidden
  }

  /// The votes that arrived after their candidate had won. Beside the votes that count, they would contradict the text and the tally.
  static func lateVotes(in cluster: Cluster) -> Set<MessageNumber> {
    let answers = cluster.elections.elections.filter { $0.isWon }.flatMap { $0.answers }
    return Set(answers.filter { $0.isLate }.compactMap { $0.message })
  }

  private func spokenOf(at stop: LessonStop, in run: Run) -> Set<MessageNumber> {
    if stop.exercise != nil || stop.pictures.contains(.messages) { return inFlight }
    var named: Set<MessageNumber> = []
    for case .message(let number) in stop.highlights { named.insert(number) }
    for case .cluster(.messages(let pattern)) in stop.queries {
      let matches = (try? run.messages(matching: pattern)) ?? []
      named.formUnion(matches.map { $0.number })
    }
    if !named.isEmpty { return named }
    let prose = stop.prose
    return Self.phrasesAboutMessages.contains { prose.contains(text: $0) } ? inFlight : []
  }
}
