import ClusterViewBuilder
import Pictures
import Races
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Race mode: runs a fast-track cluster and a classic cluster side by side, with the same seed, network and proposals.
struct RaceMode: Sendable {

  static let kind = ComponentKind(place: "a race", bindings: bindings, allKeyHints: raceKeyHints + chartKeyHints)
  /// What the buttons of the web page's stage do in a race.
  static let buttonActions: [PlayAction: Action] = [
    .propose: .propose, .collide: .contend, .crashLeader: .killLeader, .network: .nextNetwork, .sweep: .sweep, .nextChart: .nextPane,
    .otherSettings: .recommended, .leaveRace: .leave, .back: .previousWave, .next: .nextWave, .play: .playPause,
  ]
  private static let chartKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.nextPane, label: "by load, loss or proposer", help: "Show the next chart: by load, by message loss or by proposer."),
    KeyHintSpec(.previousPane, label: "previous chart", help: "Show the previous chart.", place: .help),
    KeyHintSpec(.recommended, label: "recommended", help: "Measure with the settings of real nodes, or with your run's again."),
  ]
  /// The keys of a race that also work in its sweep.
  private static let sharedActions: [Action] = [.nextNetwork, .loseMore, .eagerAppend, .directCommits, .export, .help]
  private static let sweepKeyHints: [KeyHintSpec] =
    [KeyHintSpec(.leave, label: "back", help: "Return to the race.")] + chartKeyHints + [
      KeyHintSpec(.nextWave, .previousWave, label: "charts", help: "Show the next or the previous chart.", place: .help),
      KeyHintSpec(.sweep, label: "back", help: "Return to the race.", place: .help),
    ] + raceKeyHints.filter { sharedActions.contains($0.actions[0]) }
  private static let raceKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.leave, label: "back", help: "Leave the race and return to your run, which is unchanged."),
    KeyHintSpec(.nextWave, label: "next delay", help: "Play one message delay in both clusters."),
    KeyHintSpec(.sweep, label: "when it wins", help: "Chart both tracks' mean wait by load, by message loss and by proposer."),
    KeyHintSpec(.previousWave, label: "previous delay", help: "Go back one message delay.", place: .help),
    KeyHintSpec(.back, label: "step back", help: "Go back one event.", place: .help),
    KeyHintSpec(.playPause, label: "play", help: "Play or pause both clusters."),
    KeyHintSpec(.propose, label: "propose", help: "Propose a value at the selected node in both clusters."),
    KeyHintSpec(.enlarge, label: "view", help: "Show the boards or the logs, when there is no room for both."),
    KeyHintSpec(.forward, label: "step", help: "Step to the next event in either cluster."),
    KeyHintSpec(.nextMilestone, label: "finish", help: "Run until both clusters are idle."),
    KeyHintSpec(.contend, label: "two at once", help: "In each cluster, make two followers propose at the same time."),
    KeyHintSpec(.killLeader, label: "crash leader", help: "Crash the leader of each cluster."),
    KeyHintSpec(.partition, label: "partition", help: "Partition both clusters."),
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
    KeyBinding(onTop: [.character("r")], .recommended, "In the charts of a race: toggle the recommended settings."),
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
    return [.pause, .clearNotice, .startRace]
  }

  private(set) var script: RepeatableRace
  let originalResults: [OriginalResult]
  /// Set while the charts are shown instead of the race.
  private(set) var sweeps: RaceSweeps?
  /// The race before each wave that has been played since any other key changed it.
  private var beforeWaves: [RepeatableRace] = []
  /// The node that makes the next proposal.
  private(set) var selectedNode: NodeID
  /// The last command, or the reason it failed. Unlike the session's notice, it outlasts the next key.
  private(set) var notice = Notice(text: "", kind: .information)
  /// Whether the result bars measure time or message delays.
  private(set) var unit = RaceUnit.time
  /// Whether presenter mode is on.
  var isPresented: Bool
  /// Whether the logs take the boards' place when both do not fit.
  private(set) var prefersLogs: Bool = false
  private(set) var play = PlayState()
  /// Nil unless the last event was played rather than stepped.
  private var pace: Pace?
  private let isAnimated: Bool

  private let proposeKey: String
  private let againKey: String

  var race: Race { script.race }
  /// The simulated time to draw. Nil for a still picture of the last event.
  var shownTime: UInt64? { isAnimated ? pace?.time : nil }

  /// The message loss rates that the user can cycle through, in messages per thousand.
  private static let losses = [0, 50, 100, 200, 300]
  private static let networks: [NetworkPlan?] = [nil, .regions, .farProposer]
  /// Replaying more of a run's actions would keep the race from opening at once.
  private static let caughtUpStepCountMax: Int = 300

  init(_ run: Run, _ context: RenderContext) {
    script = RepeatableRace(replaying: run)
    originalResults = OriginalResult.all(in: run)
    selectedNode = context.ui.selectedNode
    isAnimated = context.ui.isAnimated
    isPresented = context.ui.isPresented
    let keys = context.keys
    let (propose, step, playPause) = (keys.name(of: .propose), keys.name(of: .forward), keys.name(of: .playPause))
    (proposeKey, againKey) = (propose, keys.name(of: .start))
    let count = script.omissionCount
    notice.text =
      count == 0
      ? (run.hasFaults ? "your run's faults apply here too   " : "")
        + "\(playPause) plays   \(step) steps   \(propose) proposes at the selected node in both clusters"
      : "skipped \(count) action\(count == 1 ? "" : "s") that a race cannot repeat; "
        + "\(propose) proposes, \(step) steps, \(playPause) plays"
  }

  /// Creates a race that already has the results that the run has. Without any, it waits at its start.
  init(caughtUpWith run: Run, _ context: RenderContext) {
    self.init(run, context)
    guard run.hasCommittedRequest else { return }
    let isComplete = script.catchUp(stepCountMax: Self.caughtUpStepCountMax)
    guard script.omissionCount == 0 else { return }
    let replay = isComplete ? "\(againKey) goes back to the start" : "\(context.keys.name(of: .end)) replays the rest of your run"
    inform((run.hasFaults ? "your run's faults apply here too   " : "") + "\(replay)   \(proposeKey) proposes")
  }

  /// Creates a race and runs it to the end.
  init(settled run: Run, _ context: RenderContext) {
    self.init(run, context)
    proposeFirst()
    script.skipToLastStep()
    script.settle()

  }

  var keyHints: [KeyHintSpec] { sweeps == nil ? Self.raceKeyHints : Self.sweepKeyHints }
  /// The keys that get a button in the web page. Nil in the charts, which have few enough keys.
  var buttonHints: [KeyHintSpec]? {
    guard sweeps == nil else { return nil }
    return [
      KeyHintSpec(.previousWave, label: "back"), KeyHintSpec(.nextWave, label: "next delay"),
      KeyHintSpec(.playPause, label: play.isPlaying ? "pause" : "play"), KeyHintSpec(.start, label: "again"),
      KeyHintSpec(.propose, label: "propose"), KeyHintSpec(.contend, label: "collide"), KeyHintSpec(.killLeader, label: "crash leader"),
      KeyHintSpec(.enlarge, label: "view"), KeyHintSpec(.sweep, label: "when it wins"), KeyHintSpec(.leave, label: "leave"),
    ]
  }

  var wakeAfterMilliseconds: Int? {
    if let sweeps { return sweeps.shown.isComplete ? nil : 1 }
    guard play.isPlaying else { return nil }
    let pace: Pace = pace ?? Pace(at: race.time)
    return pace.wakeAfterMilliseconds(on: stretch(from: pace.time), speed: play.speed, isAnimated: isAnimated)
  }

  mutating func elapse(milliseconds: Int) -> Bool {
    if sweeps?.shown.isComplete == false {
      sweeps?.measureNext()
      return true
    }
    guard play.isPlaying else { return false }
    var (current, budget, count): (Pace, Double, Int) = (pace ?? Pace(at: race.time), Double(milliseconds) * play.speed, 0)
    while play.isPlaying, count < Pace.eventCountMax, current.spend(&budget, on: stretch(from: current.time)) {
      let cursors: [Int] = [race.fast.cursor, race.classic.cursor]
      playForward()
      let holds: [Double] = zip([race.fast, race.classic], cursors).compactMap { run, cursor in
        run.cursor == cursor ? nil : run.record(of: run.cursor).map(Pace.hold)
      }
      (current, count) = (Pace(at: max(current.time, race.time), holding: holds.max() ?? 0), count + 1)
      if script.isFinished { stop() }
    }
    pace = current
    return count > 0 || isAnimated
  }

  private func stretch(from time: UInt64) -> Pace.Stretch {
    Pace.Stretch(
      from: time, to: script.nextDue, messages: race.fast.cluster.network.messages + race.classic.cluster.network.messages,
      tickMicroseconds: race.fast.settings.tickMicroseconds)
  }

  /// Stops playback. Called once both clusters are idle.
  private mutating func stop() {
    play.isPlaying = false
    inform("both clusters are idle; \(proposeKey) proposes the next value, \(againKey) reruns the race")
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    sweeps == nil ? handleInRace(press, context) : handleInSweep(press, context)
  }

  private mutating func handleInSweep(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard let current = sweeps else { return nil }
    switch press.action {
    case .leave, .sweep: sweeps = nil
    case .nextPane, .nextWave: sweeps?.turn(by: 1)
    case .previousPane, .previousWave: sweeps?.turn(by: -1)
    case .recommended: sweeps = RaceSweeps(script, axis: current.shown.axis, isRecommended: !current.isRecommended)
    case .export:
      sweeps?.complete()
      return [.open(PromptOverlay(.command, text: "export svg race sweep.svg"))]
    case .nextNetwork, .loseMore, .eagerAppend, .directCommits:
      _ = handleInRace(press, context)
      sweeps = RaceSweeps(script, axis: current.shown.axis, isRecommended: current.isRecommended)
    case .help: return nil
    default: return [.inform("\(KeyName.text(press.key)) does nothing here; \(context.keys.name(of: .leave)) returns to the race")]
    }
    return []
  }

  private mutating func handleInRace(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let node = NodeSelector.id(press.nodes.first ?? selectedNode)
    let playCount: Int = race.playCount
    defer { if race.playCount != playCount || press.action == .start { pace = nil } }
    if press.action != .nextWave && press.action != .previousWave { beforeWaves = [] }
    switch press.action {
    case .leave, .race: return [.leaveRace]
    case .sweep:
      play.isPlaying = false
      sweeps = RaceSweeps(script)
    case .nextWave:
      beforeWaves.append(script)
      if script.isEmpty { proposeFirst() } else { script.playWave() }
    case .previousWave: if let earlier = beforeWaves.popLast() { script = earlier } else { script.stepBack() }
    case .forward:
      proposeFirst()
      for _ in 0..<min(press.count ?? 1, 10_000) { playForward() }
    case .back: for _ in 0..<min(press.count ?? 1, 100) { script.stepBack() }
    case .end:
      script.skipToLastStep()
      script.settle()
    case .partition: return PartitionOverlay.opening(for: race.fast, selectedNode: selectedNode)
    case .nextMilestone:
      proposeFirst()
      script.settle()
    case .changeLook: unit = unit == .time ? .delays : .time
    case .enlarge: prefersLogs.toggle()
    case .start:
      script.rewind()
      inform("race restarted; \(context.keys.name(of: .forward)) steps, \(context.keys.name(of: .playPause)) plays")
    case .playPause:
      if !play.isPlaying && !script.isEmpty && script.isFinished {
        script.rewind()
        pace = nil
      }
      proposeFirst()
      play.isPlaying.toggle()
    case .slower: play.changeSpeed(by: -1)
    case .faster: play.changeSpeed(by: 1)
    case .rowDown: selectedNode = min(selectedNode.advanced(by: 1), NodeID(race.fast.settings.nodeCount))
    case .rowUp: selectedNode = max(selectedNode.advanced(by: -1), 1)
    case .propose:
      script.skipToLastStep()
      perform(.propose(node, race.fast.suggestedValue))
    case .contend: contend(at: press.nodes)
    case .killLeader: perform(.crash(.leader, .now))
    case .restart: perform(.restart(node))
    case .crash: perform(.crash(node, .now))
    case .campaign: perform(.campaign(node))
    case .heal: perform(.heal())
    case .loseMore:
      script.change { $0.lossPermille = Self.next(after: $0.lossPermille, in: Self.losses) }
      let loss: Int = script.options.lossPermille
      inform("race restarted: " + (loss == 0 ? "the network drops no messages" : "the network drops \(loss / 10)% of messages"))
    case .nextNetwork: changeNetwork()
    case .directCommits:
      script.change { $0.commitsDirectly.toggle() }
      inform("race restarted: the proposer " + (script.options.commitsDirectly ? "counts for itself" : "waits for the leader's commit"))
    case .eagerAppend where script.options.commitsDirectly:
      inform("direct commits always append eagerly; \(context.keys.name(of: .directCommits)) turns them off")
    case .eagerAppend:
      script.change { $0.appendsEagerly.toggle() }
      inform("race restarted: the leader " + (script.options.appendsEagerly ? "appends a proposal at once" : "waits for votes first"))
    case .export: return [.open(PromptOverlay(.command, text: "export html race.html"))]
    case .help: return nil
    // Ignore Enter, which users press out of habit after proposing.
    case nil where press.key == .enter: break
    default: inform("\(KeyName.text(press.key)) does nothing in a race; \(context.keys.name(of: .help)) lists the keys")
    }
    return []
  }

  mutating func click(_ target: HitArea.Target) -> [ScreenAction] {
    if case .node(let node) = target { selectedNode = node }
    return []
  }

  private mutating func changeNetwork() {
    let network = Self.next(after: script.options.network, in: Self.networks)
    // The far node has to be the one whose results are shown.
    let proposer = race.rows.last?.request.client ?? script.nextProposer ?? selectedNode
    let farNode = network == .farProposer ? proposer : nil
    script.change { options in
      options.network = network
      options.farNode = farNode
    }
    inform("race restarted: " + (network?.title ?? "same network as your run"))
    guard let farNode, let latency = network?.microseconds.last?.first else { return }
    selectedNode = farNode
    notice.text += ", \(nodeName(farNode)), is \(milliseconds(latency)) from the other nodes"
  }

  /// Makes the first proposal if there is none yet.
  private mutating func proposeFirst() {
    if script.isEmpty { perform(.propose(.id(selectedNode), race.fast.suggestedValue)) }
  }

  private mutating func playForward() {
    if let command = script.playForward() { notice = Notice(text: ":\(command)", kind: .command) }
  }

  private mutating func inform(_ text: String) { notice = Notice(text: text, kind: .information) }

  /// Takes over an action that would change the user's cluster, such as a dialog's. Returns false for any other.
  mutating func intercept(_ action: ScreenAction) -> Bool {
    switch action {
    case .apply(let input, _): perform(Command(for: input))
    case .perform(let command, _): perform(command)
    default: return false
    }
    return true
  }

  /// Runs a command in both clusters.
  private mutating func perform(_ command: Command) {
    pace = nil
    do {
      try script.perform(command)
      notice = Notice(text: ":\(command)", kind: .command)
    } catch { inform("\(error)") }
  }

  private mutating func contend(at named: [NodeID]) {
    script.skipToLastStep()
    let followers = named + race.fast.runningFollowers.filter { !named.contains($0) }
    guard followers.count > 1 else {
      inform("competing proposals need two running followers")
      return
    }
    let contenders = zip(followers, race.fast.suggestedValues(count: max(named.count, 2))).map { Contender(node: .id($0), value: $1) }
    perform(.contend(contenders))
  }

  private static func next<Choice: Equatable>(after current: Choice, in choices: [Choice]) -> Choice {
    choices[((choices.firstIndex(of: current) ?? 0) + 1) % choices.count]
  }
}

extension Run {
  /// Whether a node was crashed or a link was cut at or before the cursor.
  fileprivate var hasFaults: Bool { milestones.contains { $0.kind == .fault && $0.event <= cursor } }
}
