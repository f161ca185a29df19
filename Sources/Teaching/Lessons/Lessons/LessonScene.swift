import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// A picture on a lesson's stage.
package enum LessonPicture: String, Hashable, Sendable, CaseIterable {
  case cluster, logs, stores, votes, messages, events
}

/// A detail that the pictures leave out unless the page is about it.
package enum LessonDetail: String, Hashable, Sendable, CaseIterable {
  case timers, terms
  /// The leader's next and match index for each follower.
  case progress
  /// The word "follower", which small nodes otherwise leave out.
  case roles
  /// A mark that stays on each link whose messages the page drops.
  case losses
  /// More of the logs, beside a narrow cluster.
  case wide
  /// Only the first node, as if the service had no other server.
  case single
  /// Buttons that write, crash and partition, for a page that invites the reader to experiment.
  case actions
}

/// Pictures and details: those of a `show` line, or those that a page's contents call for.
struct LessonScene: Hashable, Sendable {
  var pictures: Set<LessonPicture> = []
  var details: Set<LessonDetail> = []
  var readouts: [LessonReadout] = []

  /// Logs this long do not fit beside a cluster of the usual width.
  private static let indexCountForWideLogs: LogIndex = 10

  /// Parses the arguments of a `show` line, such as `cluster stores timers`.
  static func parse(_ text: String) throws(CommandSyntaxError) -> LessonScene {
    var reader = TokenReader(try Token.words(of: text.replacing(text: ",", with: " ")))
    var scene = LessonScene()
    repeat {
      _ = reader.take("and")
      if let picture = LessonPicture.allCases.first(where: { reader.take($0.rawValue) }) {
        scene.pictures.insert(picture)
      } else if let detail = LessonDetail.allCases.first(where: { reader.take($0.rawValue) }) {
        scene.details.insert(detail)
      } else if let readout = LessonReadout.allCases.first(where: { reader.take($0.rawValue) }) {
        if !scene.readouts.contains(readout) { scene.readouts.append(readout) }
      } else {
        throw reader.unexpected("cluster, logs, stores, votes, messages, events, or a detail such as timers, terms or ballots")
      }
    } while !reader.isAtEnd
    return scene
  }

  /// Whether the scene names the cluster, the logs or the stores, so that its pictures are not guessed from the page's words.
  var choosesPictures: Bool { !pictures.isDisjoint(with: [.cluster, .logs, .stores]) }

  /// The lower pane to show when the reader brings back all the panes.
  var pane: LessonPaneChoice {
    if pictures.contains(.votes) { return .votes }
    return pictures.contains(.events) ? .events : .messages
  }

  /// Fills in what a `show` line leaves open. One that names the cluster, the logs or the stores leaves only the claims' details open.
  ///
  /// - Parameter run: The lesson's run, with its cursor at the stop.
  func completed(for stop: LessonStop, in run: Run) -> LessonScene {
    var topics = LessonScene()
    for query in stop.queries { topics.add(query) }
    var details = details
    if stop.paragraphs.flatMap({ $0.spans }).contains(where: { $0.claim != nil && $0.text == "follower" }) { details.insert(.roles) }
    if Self.waitsForTimer(at: stop, in: run) { details.insert(.timers) }
    if stop.namesTerm { details.insert(.terms) }
    if choosesPictures {
      return LessonScene(pictures: pictures, details: details.union(topics.details))
    }
    topics.addWords(of: stop)
    for event in stop.firstEvent..<stop.event { topics.add(verb: run.input(of: event + 1)?.verbName ?? "") }
    for verb in stop.exercise?.task.allowed ?? [] { topics.add(verb: verb) }
    var scene = LessonScene(pictures: pictures.union([.cluster]), details: details.union(topics.details))
    if pictures.isDisjoint(with: [.messages, .events]), let picture = topics.secondPicture(for: stop) { scene.pictures.insert(picture) }
    if scene.pictures.contains(.logs) && run.indexLast >= Self.indexCountForWideLogs { scene.details.insert(.wide) }
    if stop.words.contains("lost") { scene.details.insert(.losses) }
    return scene
  }

  /// Whether an election timer runs out in the page's movement and elects nobody yet, or can run out during its exercise.
  private static func waitsForTimer(at stop: LessonStop, in run: Run) -> Bool {
    if let task = stop.exercise?.task { return task.allowed.isEmpty || task.allowedEvents.contains("tick") }
    let elections = run.cluster.elections.elections.filter { $0.event > stop.firstEvent }
    if elections.contains(where: { $0.isWon }) { return false }
    return elections.contains { if case .tick? = run.input(of: $0.event) { true } else { false } }
  }

  /// The picture that goes beside the cluster. A page that is only about an election has none.
  private func secondPicture(for stop: LessonStop) -> LessonPicture? {
    if stop.pointsAtEntries { return .logs }
    if pictures.contains(.stores) { return .stores }
    let isOnlyAboutElection = !details.isEmpty && !pictures.contains(.logs) && stop.exercise == nil
    return isOnlyAboutElection ? nil : .logs
  }

  private mutating func add(_ query: LessonQuery) {
    switch query {
    case .cluster(let query): add(query)
    case .reports, .recovered: pictures.insert(.logs)
    case .quorum, .voters, .members, .grants, .majority, .votedFor: break
    }
  }

  private mutating func add(_ query: ClusterQuery) {
    switch query {
    case .term: details.insert(.terms)
    case .timer: details.insert(.timers)
    case .nextIndex, .matchIndex:
      details.insert(.progress)
      pictures.insert(.logs)
    case .value, .read: pictures.insert(.stores)
    case .log, .slot, .held, .holders, .committed, .track, .aware, .index, .knownCommit, .classicCommit, .applied, .commitIndexes,
      .compacted, .delays, .votes, .delaysAt:
      pictures.insert(.logs)
    case .leader, .role, .state, .messages, .fastTrack, .broken: break
    }
  }

  private mutating func add(verb: String) {
    switch verb {
    case "campaign": details.insert(.terms)
    case "read": pictures.insert(.stores)
    case "propose", "put", "compact": pictures.insert(.logs)
    default: break
    }
  }

  private mutating func addWords(of stop: LessonStop) {
    // Lessons quote their values.
    if stop.prose.contains(text: "‘") { pictures.insert(.logs) }
    for word in stop.words {
      switch word {
      case "term", "terms": details.insert(.terms)
      case "timer", "timers", "timeout", "timeouts": details.insert(.timers)
      case "log", "logs", "entry", "entries", "index", "commit", "commits", "committed": pictures.insert(.logs)
      default: break
      }
    }
  }
}
