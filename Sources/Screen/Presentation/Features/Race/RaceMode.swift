import ClusterViewBuilder
import Explanations
import Pictures
import Races
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Race mode: runs a fast-track cluster and a classic cluster side by side, with the same seed, network and proposals.
struct RaceMode: Sendable {
  static let kind = ComponentKind(place: "a race", bindings: bindings, allKeyHints: raceKeyHints + chartKeyHints)
  private static let chartKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.nextPane, label: "by load, loss or proposer", help: "Show the next chart: by load, by message loss or by proposer."),
    KeyHintSpec(.previousPane, label: "previous chart", help: "Show the previous chart.", place: .help),
  ]
  /// The keys of a race that also work in its sweep.
  private static let sharedActions: [Action] = [.nextNetwork, .loseMore, .export, .help]
  private static let sweepKeyHints: [KeyHintSpec] =
    [KeyHintSpec(.leave, label: "back", help: "Return to the race.")] + chartKeyHints + [
      KeyHintSpec(.nextWave, .previousWave, label: "charts", help: "Show the next or the previous chart.", place: .help),
      KeyHintSpec(.sweep, label: "back", help: "Return to the race.", place: .help),
      KeyHintSpec(.propose, label: "propose", help: "Return to the race, and propose a value.", place: .help),
    ] + raceKeyHints.filter { sharedActions.contains($0.actions[0]) }
  private static let raceKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.leave, label: "back", help: "Leave the race and return to your run, which is unchanged."),
    KeyHintSpec(.nextWave, label: "next", help: "Play one message delay in both clusters."),
    KeyHintSpec(.sweep, label: "when it wins", help: "Chart each mode's mean wait by load, by message loss and by proposer."),
    KeyHintSpec(.previousWave, label: "previous delay", help: "Go back one message delay.", place: .help),
    KeyHintSpec(.back, label: "step back", help: "Go back one event.", place: .help),
    KeyHintSpec(.playPause, label: "play", help: "Play or pause both clusters."),
    KeyHintSpec(.propose, label: "propose next", help: "Propose a value at the selected node in both clusters."),
    KeyHintSpec(.enlarge, label: "view", help: "Show the lanes, or the logs and every request's result."),
    KeyHintSpec(.forward, label: "step", help: "Step to the next event in either cluster."),
    KeyHintSpec(.nextMilestone, label: "finish", help: "Run until both clusters are idle."),
    KeyHintSpec(.contend, label: "two at once", help: "In each cluster, make two followers propose at the same time."),
    KeyHintSpec(.killLeader, label: "crash leader", help: "Crash the leader of each cluster."),
    KeyHintSpec(.partition, label: "partition", help: "Partition both clusters."),
    KeyHintSpec(.recommended, label: "rules", help: "Switch between Fast Raft as published and the recommended settings.", place: .help),
    KeyHintSpec(.nextNetwork, label: "network", help: "Rerun the race with different network latencies.", place: .help),
    KeyHintSpec(.loseMore, label: "loss", help: "Rerun the race with more message loss.", place: .help),
    KeyHintSpec(
      .eagerAppend, label: "eager", help: "Toggle eager append (appending before votes arrive) and rerun the race.", place: .help),
    KeyHintSpec(
      .directCommits, label: "direct", help: "Toggle direct commits (the proposer counts for itself) and rerun the race.", place: .help),
    KeyHintSpec(.crash, label: "crash", help: "Crash the selected node in both clusters."),
    KeyHintSpec(.restart, label: "restart", help: "Restart the selected node."),
    KeyHintSpec(.campaign, label: "elect", help: "Start an election at the selected node."), KeyHintSpec.rows("proposer", place: .help),
    KeyHintSpec(.changeLook, label: "time or delays", help: "Show the results in milliseconds or in message delays."),
    KeyHintSpec(.start, label: "again", help: "Go back to before the first proposal."),
    KeyHintSpec(.end, label: "end", help: "Go to the end of the race.", place: .help),
    KeyHintSpec(.heal, label: "heal", help: "Heal all links."),
    KeyHintSpec(.slower, .faster, label: "speed", help: "Play slower or faster."),
    KeyHintSpec(.export, label: "export", help: "Export the race as a web page, an image or text."),
    KeyHintSpec(.race, label: "back", help: "Leave the race and return to your run.", place: .help), KeyHintSpec(.help, label: "help"),
  ]
  private static let bindings = [
    KeyBinding(onTop: [.character("w")], .sweep, "In race mode: chart when the fast track wins, by load, loss and proposer."),
    KeyBinding(onTop: [.character("r")], .recommended, "In race mode: switch between Fast Raft as published and the recommended settings."),
    KeyBinding(onTop: [.character("d")], .loseMore, "In race mode: rerun with more message loss."),
    KeyBinding(onTop: [.character("n")], .nextNetwork, "In race mode: rerun with different network latencies."),
    KeyBinding(
      onTop: [.character("f")], .eagerAppend, "In race mode: toggle eager append (the leader appends without waiting for votes)."),
    KeyBinding(onTop: [.character("D")], .directCommits, "In race mode: toggle direct commits (the proposer counts for itself)."),
  ]
  static let openingKey = OpeningKey(
    [.character("F")], .race, .cluster, "race", "Race the fast track against classic Raft with the same seed, network and proposals."
  ) { _, run in
    guard run.settings.fastPath else { return [.problem("a race needs the fast track; :new starts a cluster that has it")] }
    if run.settings.isRecorded { return [.problem("a race needs a simulated cluster, not a recording")] }
    return [.pause, .endAutoplay, .clearNotice, .startRace]
  }

  @Boxed private(set) var script: RepeatableRace
  /// Kept between frames, because a race after a load has many rows.
  @Boxed private(set) var report: RaceReport
  /// Set while the charts are shown instead of the race.
  @Boxed private(set) var sweeps: RaceSweeps?
  /// The race before each wave that has been played since any other key changed it.
  private var beforeWaves: [RepeatableRace] = []
  /// Whether the result bars measure time or message delays.
  private(set) var unit = RaceUnit.time
  /// Whether the logs and the results take the lanes' place.
  private(set) var prefersLogs: Bool = false
  /// The time between the two clusters' events. Nil unless the last event was played rather than stepped.
  private(set) var pace: Pace?
  /// Set once the race has played, until a key changes it.
  @Boxed private(set) var finish: RaceFinish?
  var race: Race { script.race }

  /// The message loss rates that the user can cycle through, in messages per thousand.
  private static let losses = [0, 50, 100, 200, 300]
  private static let reportsPerDoubling: Int = 8
  private static let networks: [NetworkPlan?] = [nil, .regions, .farProposer]

  /// Creates a race that already has the results that the session's run has. Without any, it waits at its start.
  init?(in session: inout Session) {
    guard let run = session.run else { return nil }
    var script = RepeatableRace(replaying: run)
    let keys = session.keys
    let propose = "\(keys.name(of: .propose)) proposes"
    var hints = "\(keys.name(of: .playPause)) plays   \(keys.name(of: .forward)) steps   \(propose) at the selected node in both clusters"
    if run.hasCommittedRequest {
      script.catchUp()
      let isComplete = run.requestCount == script.finishedOrigin.requestCount
      let replay = isComplete ? "\(keys.name(of: .start)) goes back to the start" : "\(keys.name(of: .end)) replays the rest of your run"
      hints = "\(replay)   \(propose)"
    }
    if run.hasFaults { hints = "your run's faults apply here too   " + hints }
    if script.omissionCount > 0 { hints = "skipped \(counted(script.omissionCount, "action")) that a race cannot repeat; \(propose)" }
    self.script = script
    report = RaceReport(script)
    session.hint(hints)
  }

  /// Creates a race and runs it to the end.
  ///
  /// - Parameters:
  ///   - proposer: The node that proposes if the run has no proposal.
  ///   - comparesAllModes: If false, the race is about its two lanes alone.
  init(settled run: Run, proposer: NodeID, rules: RaceOptions.Rules? = nil, comparesAllModes: Bool = true) {
    var script = RepeatableRace(finishing: run, proposer: proposer, comparesAllModes: comparesAllModes)
    if rules != nil { script.adopt(rules) }
    while script.backlog > 0 { script.work() }
    self.script = script
    report = RaceReport(script)
  }

  init(_ link: RaceLink, of run: Run) {
    let script = RepeatableRace(replaying: run, to: link.position)
    self.script = script
    report = RaceReport(script)
    if let chart = link.chart { sweeps = RaceSweeps(script, axis: chart) }
  }

  var linkEnding: String { RaceLink(script, sweeps: sweeps).text }

  var keyHints: [KeyHintSpec] { sweeps == nil ? Self.raceKeyHints : Self.sweepKeyHints }

  func wakeAfterMilliseconds(in session: Session) -> Int? {
    let playback = session.playback
    if let sweeps { return sweeps.shown.isComplete ? nil : 1 }
    if script.backlog > 0 { return 1 }
    guard playback.play.isPlaying else { return nil }
    let pace = pace ?? Pace(at: race.time)
    return pace.wakeAfterMilliseconds(on: stretch(from: pace.time), speed: playback.play.speed, isAnimated: playback.isAnimated)
  }

  /// Goes on with a chart, a long jump or the playback, and returns whether the screen needs to be redrawn.
  mutating func elapse(milliseconds: Int, in session: inout Session) -> Bool {
    if sweeps?.shown.isComplete == false {
      sweeps?.measureNext()
      return true
    }
    if script.backlog > 0 {
      script.work()
      // A report reads every row, so one for each slice of a long jump would take quadratic time.
      let hasGrown = script.proposalCount - report.rows.count >= report.rows.count / Self.reportsPerDoubling
      if script.backlog > 0 && !hasGrown { return false }
    } else {
      guard session.playback.play.isPlaying else { return false }
      guard play(milliseconds: milliseconds, in: &session) else { return session.playback.isAnimated }
    }
    let banner = report.banner.text
    updateReport(isPlaying: pace != nil)
    if report.banner.text != banner { pace?.allowReading() }
    return true
  }

  private mutating func updateReport(isPlaying: Bool) {
    if !isPlaying {
      finish = nil
    } else if finish?.proposalCount != race.proposalCount {
      finish = RaceFinish(script)
    }
    report = RaceReport(script, finish: finish)
  }
  /// Returns whether an event was due.
  private mutating func play(milliseconds: Int, in session: inout Session) -> Bool {
    var current = pace ?? Pace(at: race.time)
    var budget = Double(milliseconds) * session.playback.play.speed
    var count = 0
    while session.playback.play.isPlaying, count < Pace.eventCountMax, current.spend(&budget, on: stretch(from: current.time)) {
      let cursors = [race.fast.cursor, race.classic.cursor]
      playForward(in: &session)
      let holds: [Double] = zip([race.fast, race.classic], cursors).compactMap { run, cursor in
        run.cursor == cursor ? nil : run.record(of: run.cursor).map(Pace.hold)
      }
      current = Pace(at: max(current.time, race.time), holding: holds.max() ?? 0)
      count += 1
      guard script.isFinished else { continue }
      let keys = session.keys
      session.playback.pause()
      session.hint("both clusters are idle; \(keys.name(of: .propose)) proposes the next value, \(keys.name(of: .start)) reruns the race")
    }
    pace = current
    return count > 0
  }

  private func stretch(from time: UInt64) -> Pace.Stretch {
    Pace.Stretch(
      from: time, to: script.nextDue, messages: race.fast.messagesInFlight + race.classic.messagesInFlight,
      tickMicroseconds: race.fast.settings.tickMicroseconds)
  }

  mutating func handle(_ press: KeyPress, in session: inout Session) -> [ScreenAction] {
    // Only the web page has links to a race.
    let isSharing = press.action == nil && session.keys.action(for: press.key, in: .cluster) == .share
    if isSharing && session.preferences.isHosted { return [.pause, .main(.share)] }
    let isStep = press.action == .forward || press.action == .back
    if press.count != nil && press.action?.takesCount == true && !isStep {
      return [.problem("In a race, \(KeyName.text(press.key)) takes no number.")]
    }
    return sweeps == nil ? handleInRace(press, in: &session) : handleInSweep(press, in: &session)
  }

  /// Asks for the value to propose in both clusters.
  mutating func valuePrompt(for press: KeyPress, in session: Session) -> [ScreenAction] {
    sweeps = nil
    beforeWaves = []
    var ahead = script
    ahead.skipToLastStep()
    let node = press.nodes.first ?? session.selection.node
    let run = ahead.race.fast
    let proposer = Interventions(run: run, selectedNode: node, repeats: nil, keys: session.keys, namedNodes: press.nodes).runningNode
    return [.open(PromptOverlay(.propose(proposer), suggestion: run.suggestedValue))]
  }

  private mutating func handleInSweep(_ press: KeyPress, in session: inout Session) -> [ScreenAction] {
    guard let current = sweeps else { return [] }
    switch press.action {
    case .leave, .sweep: sweeps = nil
    case .nextPane, .nextWave: sweeps?.turn(by: 1)
    case .previousPane, .previousWave: sweeps?.turn(by: -1)
    case .export:
      sweeps?.complete()
      return [.open(PromptOverlay(.command, text: "export svg race sweep.svg"))]
    case .nextNetwork, .loseMore:
      _ = handleInRace(press, in: &session)
      sweeps = RaceSweeps(script, axis: current.shown.axis)
    default: return [.inform("\(KeyName.text(press.key)) does nothing here; \(session.keys.name(of: .leave)) returns to the race")]
    }
    return []
  }

  private mutating func handleInRace(_ press: KeyPress, in session: inout Session) -> [ScreenAction] {
    let chosen = press.nodes.first ?? session.selection.node
    let node = NodeSelector.id(chosen)
    let keys = session.keys
    func interventions() -> Interventions {
      Interventions(run: race.fast, selectedNode: chosen, repeats: nil, keys: keys, namedNodes: press.nodes)
    }
    let playCount: Int = race.playCount
    defer {
      if race.playCount != playCount || press.action == .start { pace = nil }
      if pace == nil { finish = nil }
      updateReport(isPlaying: pace != nil || session.playback.play.isPlaying)
    }
    if [.forward, .nextWave, .playPause].contains(press.action) { script.abandonJump() }
    let isIntervention = [.propose, .contend, .killLeader, .crash, .restart, .campaign, .heal].contains(press.action)
    if isIntervention && session.preferences.prefersStage { session.playback.play.isPlaying = true }
    if press.action == .nextWave || press.action == .previousWave { session.playback.pause() }
    if press.action != .nextWave && press.action != .previousWave { beforeWaves = [] }
    switch press.action {
    case .leave, .race: return [.closeCover]
    case .sweep:
      session.playback.pause()
      sweeps = RaceSweeps(script)
    case .nextWave:
      beforeWaves.append(script)
      if script.isEmpty { proposeFirst(in: &session) } else { script.playWave() }
    case .previousWave: if let earlier = beforeWaves.popLast() { script = earlier } else { script.stepBack() }
    case .forward:
      proposeFirst(in: &session)
      for _ in 0..<min(press.count ?? 1, 10_000) { playForward(in: &session) }
    case .back: for _ in 0..<min(press.count ?? 1, 100) { script.stepBack() }
    case .end: script.jumpToEnd()
    case .partition: return PartitionOverlay.opening(for: race.fast, selectedNode: session.selection.node)
    case .nextMilestone:
      proposeFirst(in: &session)
      script.settle()
    case .changeLook: unit = unit == .time ? .delays : .time
    case .enlarge: prefersLogs.toggle()
    case .start:
      script.rewind()
      session.hint("race restarted; \(session.keys.name(of: .forward)) steps, \(session.keys.name(of: .playPause)) plays")
    case .playPause:
      if !session.playback.play.isPlaying && !script.isEmpty && script.isFinished {
        script.rewind()
        pace = nil
      }
      proposeFirst(in: &session)
      session.playback.play.isPlaying.toggle()
    case .slower: session.playback.play.changeSpeed(by: -1)
    case .faster: session.playback.play.changeSpeed(by: 1)
    case .rowDown: session.selection.move(by: 1, among: race.fast.nodeIDs)
    case .rowUp: session.selection.move(by: -1, among: race.fast.nodeIDs)
    case .propose:
      script.skipToLastStep()
      perform(.propose(.id(interventions().runningNode), race.fast.suggestedValue), in: &session)
    case .contend: contend(at: press.nodes, in: &session)
    case .killLeader: perform(.crash([.leader], .now), in: &session)
    case .restart: perform(.restart([.id(interventions().nodeToRestart)]), in: &session)
    case .crash: perform(.crash([node], .now), in: &session)
    case .campaign: perform(.campaign(.id(interventions().runningNode)), in: &session)
    case .heal: perform(.heal(), in: &session)
    case .loseMore:
      script.change { $0.lossPermille = Self.next(after: $0.lossPermille, in: Self.losses) }
      let loss: Int = script.options.lossPermille
      session.tell("race restarted: " + (loss == 0 ? "the network drops no messages" : "the network drops \(loss / 10)% of messages"))
    case .recommended:
      script.adopt(script.otherRules)
      session.tell("race restarted with " + (script.options.rules?.phrase ?? "your run's settings"))
    case .nextNetwork: changeNetwork(in: &session)
    case .directCommits:
      script.change { $0.commitsDirectly.toggle() }
      session.tell(
        "race restarted: the proposer " + (script.options.commitsDirectly ? "counts for itself" : "waits for the leader's commit"))
    case .eagerAppend where script.options.commitsDirectly:
      session.tell("direct commits always append eagerly; \(session.keys.name(of: .directCommits)) turns them off")
    case .eagerAppend:
      script.change { $0.appendsEagerly.toggle() }
      session.tell("race restarted: the leader " + (script.options.appendsEagerly ? "appends a proposal at once" : "waits for votes first"))
    case .export: return [.open(PromptOverlay(.command, text: "export html race.html"))]
    // Ignore Enter, which users press out of habit after proposing.
    case nil where press.key == .enter: break
    default: session.tell("\(KeyName.text(press.key)) does nothing in a race; \(session.keys.name(of: .help)) lists the keys")
    }
    return []
  }

  private mutating func changeNetwork(in session: inout Session) {
    let network = Self.next(after: script.options.network, in: Self.networks)
    // The far node has to be the one whose results are shown.
    let proposer = report.rows.last?.request.client ?? script.nextProposer ?? session.selection.node
    let farNode = network == .farProposer ? proposer : nil
    script.change { options in
      options.network = network
      options.farNode = farNode
    }
    session.tell("race restarted: " + (network?.title ?? "same network as your run"))
    guard let farNode, let latency = network?.microseconds.last?.first else { return }
    session.selection.node = farNode
    session.notice?.text += ", \(nodeName(farNode)), is \(milliseconds(latency)) from the other nodes"
  }

  /// Makes the first proposal if there is none yet.
  private mutating func proposeFirst(in session: inout Session) {
    if script.isEmpty { perform(.propose(.id(session.selection.node), race.fast.suggestedValue), in: &session) }
  }

  private mutating func playForward(in session: inout Session) {
    if let command = script.playForward() { session.notice = Notice(text: ":\(command)", kind: .command) }
  }

  /// Takes over an action that would change the user's cluster, unless a dialog is still open.
  mutating func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? {
    guard case .action(let action) = event, !context.hasDialog else { return nil }
    switch action {
    case .apply(let input, _):
      if input.isWrite { script.skipToLastStep() }
      if input.isWrite && session.preferences.prefersStage { session.playback.play.isPlaying = true }
      perform(Command(for: input), in: &session)
    case .perform(let command, _): perform(command, in: &session)
    case .search: return [.inform("A race has no search; \(session.keys.name(of: .leave)) returns to your run")]
    default: return nil
    }
    finish = nil
    updateReport(isPlaying: session.playback.play.isPlaying)
    return []
  }

  /// Runs a command in both clusters.
  private mutating func perform(_ command: Command, in session: inout Session) {
    pace = nil
    do {
      try script.perform(command)
      session.notice = Notice(text: ":\(command)", kind: .command)
    } catch { session.tell("\(error)") }
  }

  private mutating func contend(at named: [NodeID], in session: inout Session) {
    script.skipToLastStep()
    let followers = named + race.fast.runningFollowers.filter { !named.contains($0) }
    guard followers.count > 1 else {
      session.tell("competing proposals need two running followers")
      return
    }
    let contenders = zip(followers, race.fast.suggestedValues(count: max(named.count, 2))).map { Contender(node: .id($0), value: $1) }
    perform(.contend(contenders), in: &session)
  }

  private static func next<Choice: Equatable>(after current: Choice, in choices: [Choice]) -> Choice {
    choices[((choices.firstIndex(of: current) ?? 0) + 1) % choices.count]
  }
}

extension RepeatableRace {
  /// A race that has begun the jump to its end.
  init(finishing run: Run, proposer: NodeID, comparesAllModes: Bool = true) {
    self.init(replaying: run, comparesAllModes: comparesAllModes)
    if isEmpty { try? perform(.propose(.id(proposer), run.suggestedValue)) }
    jumpToEnd()
  }
}

extension Run {
  /// Whether a node was crashed or a link was cut at or before the cursor.
  fileprivate var hasFaults: Bool { milestoneSlices(in: 0...cursor).contains { $0.kind == .fault } }
}

extension Input {
  fileprivate var isWrite: Bool {
    switch self {
    case .propose, .put: true
    default: false
    }
  }
}

extension Session {
  fileprivate mutating func tell(_ text: String) { notice = Notice(text: text, kind: .information) }

  /// Names keys, unless the web page's stage has buttons instead.
  fileprivate mutating func hint(_ text: String) {
    if !preferences.prefersStage { tell(text) }
  }
}
