import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

/// Race mode: the same seed, network and proposals on both tracks, side by side.
struct RaceMode: Component {
  static let place = "a race"
  static let allOffers = [
    KeyOffer(.leave, label: "back", help: "Return to the run, which is unchanged."),
    KeyOffer(.forward, label: "step", help: "Apply the next event in either lane."),
    KeyOffer(.playPause, label: "play", help: "Play or pause both lanes."),
    KeyOffer(.nextMilestone, label: "settle", help: "Run until both lanes are idle."),
    KeyOffer(.propose, label: "propose", help: "Propose a value at the selected node in both lanes."),
    KeyOffer(.contend, label: "contend", help: "Two followers propose at once, in both lanes."),
    KeyOffer(.loseMore, label: "loss", help: "Rerun the race with more message loss."),
    KeyOffer(.killLeader, label: "crash leader", help: "Crash the leader of each lane."),
    KeyOffer(.crash, label: "crash", help: "Crash the selected node in both lanes."),
    KeyOffer(.restart, label: "restart", help: "Restart the selected node."),
    KeyOffer(.campaign, label: "elect", help: "Start an election at the selected node."), KeyOffer.rows("node"),
    KeyOffer(.changeLook, label: "ms/delays", help: "Count milliseconds or message delays."),
    KeyOffer(.enlarge, label: "logs/messages", help: "Show the logs or the messages, when there is no room for both."),
    KeyOffer(.start, label: "again", help: "Rerun the race from the start."),
    KeyOffer(.heal, label: "heal", help: "Heal all links."),
    KeyOffer(.slower, .faster, label: "speed", help: "Play slower or faster."),
    KeyOffer(.export, label: "export", help: "Export the race as a web page, an image or text."),
    KeyOffer(.race, label: "back", help: "Return to the run.", place: .help), KeyOffer(.help, label: "help"),
  ]
  static let bindings = [
    KeyBinding(onTop: [.character("d")], .loseMore, "In a race: rerun with more message loss.")
  ]
  static let opener = Opener(
    [.character("F")], .race, .cluster, "race", "Race the fast track against classic Raft with the same seed, network and proposals."
  ) { scene in
    guard scene.run.settings.fastPath else { return [.problem("a race needs the fast track; start without --classic")] }
    if scene.run.settings.isRecorded { return [.problem("a race needs a simulated cluster, not a recording")] }
    return [.pause, .open(RaceMode(scene))]
  }

  /// A user command, saved so that the race can be rerun.
  private struct Act: Sendable {
    var microseconds: UInt64
    var command: Command
  }

  private(set) var race: Race
  /// The node that makes the next proposal.
  private(set) var selectedNode: NodeID
  /// The last command, or the reason it failed.
  private(set) var notice: String
  /// The number of messages lost per thousand on each link, in both lanes.
  private(set) var lossPermille = 0
  /// The unit of the bars.
  private(set) var unit = RaceBars.Unit.time
  /// Whether presenter mode is on.
  private(set) var isPresented = false
  /// Whether the user has switched between logs and messages.
  private(set) var isSwapped = false
  private(set) var play = PlayState()

  /// The run that the race started from.
  private let run: Run
  private let proposeKey: String
  private let againKey: String
  private var acts: [Act] = []
  /// The commands still to be replayed in a rerun, oldest first.
  private var pending: [Act] = []

  /// The available loss rates, per thousand messages.
  private static let losses = [0, 50, 100, 200, 300]

  init(_ scene: Scene) {
    run = scene.run
    race = Race(replaying: run)
    selectedNode = scene.selectedNode
    let keys = scene.keys
    let (propose, step, playPause) = (keys.name(of: .propose), keys.name(of: .forward), keys.name(of: .playPause))
    (proposeKey, againKey) = (propose, keys.name(of: .start))
    let count = race.omissions.count
    notice =
      count == 0
      ? (run.hasFaults ? "your run's faults apply here too   " : "")
        + "\(playPause) plays   \(step) steps   \(propose) proposes at the selected node in both lanes"
      : "\(count) action\(count == 1 ? "" : "s") on single messages skipped; "
        + "\(propose) proposes, \(step) steps, \(playPause) plays"
  }

  /// Creates a race and runs it to the end.
  init(settled scene: Scene) {
    self.init(scene)
    proposeFirst()
    settle()
  }

  var isWhole: Bool { true }
  var takesCounts: Bool { true }

  var wakeAfterMilliseconds: Int? { play.isPlaying ? play.intervalMilliseconds : nil }

  mutating func elapse(milliseconds: Int) -> Bool {
    let due = play.elapse(milliseconds: milliseconds)
    for _ in 0..<due { playForward() }
    if due > 0 && pending.isEmpty && race.isAtRest { stop() }
    return due > 0
  }

  /// Stops playback once both lanes are idle.
  private mutating func stop() {
    play.isPlaying = false
    notice = "both lanes are idle; \(proposeKey) proposes the next value, \(againKey) reruns the race"
  }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    let node = NodeSelector.id(selectedNode)
    switch press.action {
    case .leave, .race: return [.close]
    case .forward:
      proposeFirst()
      for _ in 0..<min(press.count ?? 1, 10_000) { playForward() }
    case .nextMilestone:
      proposeFirst()
      settle()
    case .changeLook: unit = unit == .time ? .delays : .time
    case .enlarge: isSwapped.toggle()
    case .start: runAgain(scene.keys)
    case .playPause:
      proposeFirst()
      play.isPlaying.toggle()
    case .slower: play.changeSpeed(by: -1)
    case .faster: play.changeSpeed(by: 1)
    case .rowDown: selectedNode = min(selectedNode.advanced(by: 1), NodeID(run.settings.nodeCount))
    case .rowUp: selectedNode = max(selectedNode.advanced(by: -1), 1)
    case .propose: perform(.propose(node, race.fast.suggestedValue))
    case .contend: contend()
    case .killLeader: perform(.crash(.leader, .now))
    case .restart: perform(.restart(node))
    case .crash: perform(.crash(node, .now))
    case .campaign: perform(.campaign(node))
    case .heal: perform(.heal())
    case .loseMore: loseMore(scene.keys)
    case .export: return [.open(PromptOverlay(.command, text: "export html race.html"))]
    case .help: return nil
    // Ignore Enter, which users press out of habit after proposing.
    case nil where press.key == .enter: break
    default: notice = "\(KeyName.text(press.key)) does nothing in a race; \(scene.keys.name(of: .help)) lists the keys"
    }
    return []
  }

  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    if case .node(let node) = target { selectedNode = node }
    return []
  }

  /// Makes the first proposal if there is none yet.
  private mutating func proposeFirst() {
    if race.rows.isEmpty && pending.isEmpty { perform(.propose(.id(selectedNode), race.fast.suggestedValue)) }
  }

  /// Replays the next command if it is due, and otherwise applies the next event.
  private mutating func playForward() {
    if let act = pending.first, act.microseconds <= race.time {
      pending.removeFirst()
      try? race.perform(act.command)
      notice = ":\(act.command)"
    } else {
      race.playForward()
    }
  }

  private mutating func settle() {
    if let act = pending.first {
      race.play(until: act.microseconds)
      playForward()
    }
    race.settle()
  }

  /// Restarts the race and replays the user's commands at their original times.
  private mutating func runAgain(_ keys: KeyMap) {
    race = Race(replaying: run, lossPermille: lossPermille)
    pending = acts
    notice = "race restarted; \(keys.name(of: .forward)) steps, \(keys.name(of: .playPause)) plays"
  }

  /// Runs a command in both lanes.
  private mutating func perform(_ command: Command) {
    for act in pending { try? race.perform(act.command) }
    pending = []
    let time = race.time
    do {
      try race.perform(command)
      acts.append(Act(microseconds: time, command: command))
      notice = ":\(command)"
    } catch { notice = "\(error)" }
  }

  private mutating func contend() {
    let view = race.fast.view(indexes: 1...1)
    let followers = view.rows.filter { $0.isAlive && $0.id != view.leader }.map(\.id)
    guard followers.count > 1 else {
      notice = "contention needs two live followers"
      return
    }
    let contenders = zip(followers, race.fast.suggestedValues(count: 2)).map { Contender(node: .id($0), value: $1) }
    perform(.contend(contenders))
  }

  /// Reruns the race with the next loss rate, wrapping around to none.
  private mutating func loseMore(_ keys: KeyMap) {
    let position = Self.losses.firstIndex(of: lossPermille) ?? 0
    lossPermille = Self.losses[(position + 1) % Self.losses.count]
    race = Race(replaying: run, lossPermille: lossPermille)
    pending = []
    for act in acts {
      race.play(until: act.microseconds)
      // Skip commands that no longer apply, such as restarting a running node.
      try? race.perform(act.command)
    }
    let loss = lossPermille == 0 ? "no messages are lost" : "\(lossPermille / 10) % of all messages are lost"
    notice = "race restarted: \(loss); \(keys.name(of: .nextMilestone)) runs it to the end"
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    isPresented = scene.isPresented
    var drawing = RaceDrawing(self, on: canvas)
    drawing.draw(in: rect)
    canvas = drawing.canvas
  }
}

extension Run {
  /// Whether nodes were crashed or links cut up to the cursor.
  fileprivate var hasFaults: Bool { milestones.contains { $0.kind == .fault && $0.event <= cursor } }
}
