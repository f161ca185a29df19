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
    KeyOffer(.leave, label: "back", help: "Back to the run, which is as it was."),
    KeyOffer(.forward, label: "step", help: "One event in whichever lane is due."),
    KeyOffer(.playPause, label: "play", help: "Play and pause both lanes."),
    KeyOffer(.nextMilestone, label: "settle", help: "Let both lanes come to rest."),
    KeyOffer(.propose, label: "propose", help: "Propose a value at the selected node in both lanes."),
    KeyOffer(.contend, label: "contend", help: "Two followers propose at once, in both lanes."),
    KeyOffer(.loseMore, label: "loss", help: "The same race again, on a network that loses more messages."),
    KeyOffer(.killLeader, label: "kill leader", help: "Crash the leader of each lane."),
    KeyOffer(.crash, label: "crash", help: "Crash the selected node in both lanes."),
    KeyOffer(.restart, label: "restart", help: "Restart it."),
    KeyOffer(.campaign, label: "elect", help: "Let it time out: it starts an election."), KeyOffer.rows("node"),
    KeyOffer(.changeLook, label: "ms/delays", help: "Count milliseconds or message delays."),
    KeyOffer(.enlarge, label: "logs/messages", help: "Show the logs or the messages, where there is no room for both."),
    KeyOffer(.start, label: "again", help: "Run the same race again from the start."),
    KeyOffer(.heal, label: "heal", help: "Mend every link."),
    KeyOffer(.slower, .faster, label: "speed", help: "Play more slowly, or faster."),
    KeyOffer(.export, label: "export", help: "Write the race as it stands: a web page, a picture or text."),
    KeyOffer(.race, label: "back", help: "Back to the run.", place: .help), KeyOffer(.help, label: "help"),
  ]
  static let bindings = [
    KeyBinding(onTop: [.character("d")], .loseMore, "In a race: the same race again, on a network that loses more messages.")
  ]
  static let opener = Opener(
    [.character("F")], .race, .cluster, "race", "Race the fast track against the classic one: same seed, network and proposals."
  ) { scene in
    guard scene.run.settings.fastPath else { return [.problem("a race needs the fast track; start without --classic")] }
    if scene.run.settings.isRecorded { return [.problem("a race runs the same cluster twice, and real nodes ran only once")] }
    return [.pause, .open(RaceMode(scene))]
  }

  /// What was done in a race, so that it can be done again on a network that loses messages.
  private struct Act: Sendable {
    var microseconds: UInt64
    var command: Command
  }

  /// Both lanes.
  private(set) var race: Race
  /// Where the next proposal is made.
  private(set) var selectedNode: NodeID
  /// The command that was last given to both lanes, or why it was not.
  private(set) var notice: String
  /// Of a thousand messages on each link so many are lost, in both lanes.
  private(set) var lossPermille = 0
  /// What the bars count.
  private(set) var unit = RaceBars.Unit.time
  /// Whether a room watches.
  private(set) var isPresented = false
  /// Whether the logs stand in the place of the messages, or these in theirs.
  private(set) var isSwapped = false
  /// Play mode.
  private(set) var play = PlayState()

  /// What had happened before the race.
  private let run: Run
  private let proposeKey: String
  private let againKey: String
  private var acts: [Act] = []
  /// What is to be done again while the race runs again, oldest first.
  private var pending: [Act] = []

  /// The losses to choose from, in messages of a thousand.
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
      ? (run.hasFaults ? "the faults of your run happen here too   " : "")
        + "\(playPause) plays   \(step) steps   \(propose) proposes at the selected node in both lanes"
      : "\(count) act\(count == 1 ? "" : "s") on single messages left out: the lanes send different ones; "
        + "\(propose) proposes, \(step) moves, \(playPause) plays"
  }

  /// A race that has come to its end.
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

  /// The race is over: from here on only clocks would tick.
  private mutating func stop() {
    play.isPlaying = false
    notice = "both tracks are at rest; \(proposeKey) proposes the next value, \(againKey) runs the same race again"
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
    // Elsewhere a proposal asks for its value, and fingers remember that.
    case nil where press.key == .enter: break
    default: notice = "\(KeyName.text(press.key)) does nothing in a race; \(scene.keys.name(of: .help)) shows what does"
    }
    return []
  }

  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    if case .node(let node) = target { selectedNode = node }
    return []
  }

  /// A race without a proposal has nothing to show.
  private mutating func proposeFirst() {
    if race.rows.isEmpty && pending.isEmpty { perform(.propose(.id(selectedNode), race.fast.suggestedValue)) }
  }

  /// Lets the next thing happen: what was done at this time before, or whatever is due.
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

  /// Runs the same race again from the start, event by event: all that was done is done again when its time has come.
  private mutating func runAgain(_ keys: KeyMap) {
    race = Race(replaying: run, lossPermille: lossPermille)
    pending = acts
    notice = "the same race from the start; \(keys.name(of: .forward)) steps, \(keys.name(of: .playPause)) plays"
  }

  /// Gives a command to both lanes.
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
      notice = "contention takes two live followers"
      return
    }
    let contenders = zip(followers, race.fast.suggestedValues(count: 2)).map { Contender(node: .id($0), value: $1) }
    perform(.contend(contenders))
  }

  /// Runs the same race on a network that loses more, or nothing after the most: the same proposals and faults at the same times.
  private mutating func loseMore(_ keys: KeyMap) {
    let position = Self.losses.firstIndex(of: lossPermille) ?? 0
    lossPermille = Self.losses[(position + 1) % Self.losses.count]
    race = Race(replaying: run, lossPermille: lossPermille)
    pending = []
    for act in acts {
      race.play(until: act.microseconds)
      // What cannot be done this time, such as restarting a node that is up, is left out as it would be at the keyboard.
      try? race.perform(act.command)
    }
    let loss = lossPermille == 0 ? "no message is lost" : "\(lossPermille / 10) % of all messages are lost"
    notice = "the same race again, from the start: \(loss); \(keys.name(of: .nextMilestone)) lets it settle"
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
