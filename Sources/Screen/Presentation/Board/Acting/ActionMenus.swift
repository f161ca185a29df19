import ClusterView
import Explanations
import Lessons
import Raft
import Runs
import Simulation
import TerminalUI

/// Builds the menus of a node, of a link's messages and of the network. In an exercise they list only what the task allows.
struct ActionMenus {
  private typealias Choice = MenuOverlay.Choice

  /// The verbs that take only a node and have no key. A menu offers them if a task names them.
  private static let runningNodeVerbs: [(verb: String, label: String)] = [
    ("snapshot", "Take a snapshot"), ("compact", "Compact the log"), ("transfer", "Transfer leadership here"),
    ("persist", "Complete a disk write"), ("lie", "Make the disk lie"), ("backup", "Back up the disk"),
    ("forget-leader", "Forget the leader"), ("remove", "Remove from the cluster"),
  ]
  private static let crashedNodeVerbs: [(verb: String, label: String)] = [("wipe", "Wipe the disk"), ("rollback", "Restore the backup")]
  /// The other verbs that a menu or a button stands for.
  private static let commonVerbs: Set<String> = [
    "propose", "put", "read", "crash", "restart", "campaign", "isolate", "partition", "heal", "reconnect", "cut", "contend", "fast", "tick",
    "step", "play", "wait", "settle",
  ]
  private static let delayMilliseconds: UInt64 = 10

  let run: Run
  let context: RenderContext
  /// Nil outside an exercise.
  var task: LessonTask?

  private var isUnrestricted: Bool { task?.allowed.isEmpty ?? true }
  /// Whether the task permits events of this kind, which is what grading checks.
  private func allows(_ verb: String) -> Bool { isUnrestricted || task?.allowedEvents.contains(verb) == true }
  private func offers(_ action: Action) -> Bool { !context.keys.refusedActions.contains(action) }
  private func names(_ verb: String) -> Bool { task?.allowed.contains(verb) == true }

  func node(_ node: NodeID) -> ScreenAction {
    let isRunning = run.cluster.node(node)?.isAlive == true
    var choices = isRunning ? requests(at: node) : []
    if isRunning && allows("crash") { choices.append(Choice("Crash", .main(.crash))) }
    if isRunning && run.leaderID != node && allows("campaign") { choices.append(Choice("Start an election", .main(.campaign))) }
    if isRunning && run.leaderID != node && task == nil && offers(.campaignWith) {
      choices.append(Choice("Elect with chosen voters", .main(.campaignWith)))
    }
    if !isRunning && allows("restart") { choices.append(Choice("Restart", .main(.restart))) }
    for rare in isRunning ? Self.runningNodeVerbs : Self.crashedNodeVerbs where names(rare.verb) {
      choices.append(Choice(rare.label, .line("\(rare.verb) \(node)")))
    }
    if run.nodeIDs.count > 1 && allows("cut") { choices.append(Choice("Isolate from the others", .perform(.isolate(.id(node))))) }
    if task == nil { choices += whatIfs(at: node, isRunning: isRunning) }
    choices += healing
    if isUnrestricted { choices.append(Choice("Membership and snapshots", .main(.members))) }
    if task == nil { choices.append(Choice(run.leaderID == nil ? "Forecast the election" : "Show the recovery", .main(.recovery))) }
    choices.append(Choice("Inspect", .main(.inspect)))
    return .open(MenuOverlay(title: nodeName(node), choices: choices, subject: .node(node)))
  }

  private func whatIfs(at node: NodeID, isRunning: Bool) -> [Choice] {
    var choices: [Choice] = []
    if run.cluster.slowness(of: node) > 0 {
      choices.append(Choice("Restore its usual speed", .perform(.slow(.id(node), 0))))
    } else if run.nodeIDs.count > 1 {
      let added = SlownessParameter.defaultMicroseconds
      choices.append(Choice("Slow down by \(milliseconds(added))", .perform(.slow(.id(node), added))))
    }
    if isRunning && !run.isAtLiveHead {
      choices.append(Choice("Make many requests", .open(PromptOverlay(.command, text: "load 50 "))))
    }
    return choices
  }

  /// What a client can ask of a node. The values that the goals mention need no typing.
  private func requests(at node: NodeID) -> [Choice] {
    var choices: [Choice] = []
    if allows("propose") {
      choices += (task?.valuesToCommit ?? []).map { Choice("Propose ‘\($0)’", .apply(.propose(node: node, value: $0))) }
      choices.append(Choice("Propose a value", .main(.propose)))
    }
    if task == nil && !run.isAtLiveHead {
      choices.append(Choice("Propose to chosen nodes", .open(StagingOverlay(at: node, proposing: run.suggestedValue, in: run))))
    }
    if names("put") {
      let example = Command(for: .put(node: node, key: run.firstKey(at: node) ?? "k", value: run.suggestedValue))
      choices.append(Choice("Write a key", .open(PromptOverlay(.command, text: "\(example)"))))
    }
    if allows("read") && offers(.read) { choices.append(Choice("Read", .main(.read))) }
    return choices
  }

  private var healing: [Choice] {
    let cutLinks = run.cluster.network.cutLinks
    if cutLinks.isEmpty { return [] }
    if allows("heal") { return [Choice("Heal the network", .main(.heal))] }
    return allows("reconnect") ? [Choice("Heal the network", .apply(.reconnect(cutLinks)))] : []
  }

  /// Opens the menu of a token, which stands for every message on its link.
  func link(of number: MessageNumber) -> ScreenAction {
    guard let link = run.cluster.network.message(number)?.link else { return .inform("That message is no longer in flight.") }
    return menu(of: link, subject: .message(number))
  }

  private func menu(of link: Link, subject: HitArea.Target?) -> ScreenAction {
    let messages = run.messagesInFlight.filter { $0.link == link }
    let choices = offers(.deliver) ? messages.flatMap(choices(for:)) : []
    let obstacle = messages.first.flatMap { run.details(ofMessage: $0.number)?.obstacleText }
    if let obstacle, choices.isEmpty { return .inform("The message cannot arrive: \(obstacle).") }
    let inspections = messages.map { message in
      Choice("Show the fields of \(name(of: message))", .inspect(link.to, message: message.number))
    }
    return .open(MenuOverlay(title: link.routeText, choices: choices + inspections, subject: subject))
  }

  private func name(of message: InFlightMessage) -> String {
    context.namingAsPictures(context.ui.names.name(of: message.message.kind))
  }

  private func choices(for message: InFlightMessage) -> [Choice] {
    let number = message.number
    let name = name(of: message)
    let canArrive = run.details(ofMessage: number)?.obstacleText == nil
    var choices: [Choice] = []
    if canArrive && allows("deliver") { choices.append(Choice("Deliver \(name)", .apply(.deliver(number)))) }
    if allows("drop") { choices.append(Choice("Drop \(name)", .apply(.drop(number)))) }
    if allows("duplicate") { choices.append(Choice("Duplicate \(name)", .apply(.duplicate(number)))) }
    if !message.isHeld && allows("hold") { choices.append(Choice("Hold \(name)", .apply(.hold(number)))) }
    if message.isHeld && allows("release") { choices.append(Choice("Release \(name)", .apply(.release(number)))) }
    if names("reorder") { choices.append(Choice("Move \(name) to the back", .apply(.reorder(number, .last)))) }
    if names("delay") {
      let delay = Input.delay(number, microseconds: Self.delayMilliseconds * 1000)
      choices.append(Choice("Delay \(name) by \(Self.delayMilliseconds) ms", .apply(delay)))
    }
    return choices
  }

  /// Opens the menu of everything that belongs to no single node or message.
  func network(followedBy others: [MenuOverlay.Choice]) -> ScreenAction {
    var choices = messageChoices
    if allows("cut") { choices.append(Choice("Partition the network", .main(.partition))) }
    if isUnrestricted || names("cut") { choices.append(Choice("Cut single links", .main(.links))) }
    choices += healing
    if allows("tick") { choices.append(Choice("Tick every clock", .main(.tick))) }
    if allows("tick") && allows("deliver") { choices.append(Choice("Run until the cluster is idle", .line("settle"))) }
    if names("contend") { choices.append(Choice("Propose at two nodes at once", .main(.contend))) }
    if names("fast") { choices.append(Choice("Switch the track", .main(.fastSwitch))) }
    choices += typedVerbs.map { Choice("Type \($0) …", .open(PromptOverlay(.command, text: $0 + " "))) }
    return .open(MenuOverlay(title: "Actions", choices: choices + others))
  }

  private var messageChoices: [Choice] {
    let links = Set(run.messagesInFlight.map { $0.link }).sorted()
    if links.isEmpty { return [] }
    var choices: [Choice] = []
    if allows("deliver") { choices.append(Choice("Deliver every message", .line("deliver all"))) }
    if allows("drop") { choices.append(Choice("Drop every message", .line("drop all"))) }
    guard task?.actsOnMessages ?? true else { return choices }
    // A crowded picture may have no room for some tokens.
    let list = MenuOverlay(title: "In flight", choices: links.map { Choice($0.routeText, menu(of: $0, subject: nil)) })
    return choices + [Choice("Choose a message", .open(list))]
  }

  /// The task's verbs whose arguments have to be typed.
  private var typedVerbs: [String] {
    let nodeVerbs = (Self.runningNodeVerbs + Self.crashedNodeVerbs).map { $0.verb }
    let offered = Self.commonVerbs.union(nodeVerbs).union(LessonTask.messageVerbs)
    return (task?.allowed ?? []).filter { !offered.contains($0) }
  }
}

extension Link {
  var routeText: String { "\(nodeName(from)) to \(nodeName(to))" }
}

extension LessonTask {
  fileprivate static let messageVerbs: Set<String> = ["deliver", "drop", "duplicate", "hold", "release", "reorder", "delay"]

  /// Whether the task is about single messages.
  var actsOnMessages: Bool { allowed.isEmpty || allowed.contains { Self.messageVerbs.contains($0) } }

  fileprivate var valuesToCommit: [String] {
    var values: [String] = []
    for goal in goals {
      guard case .committed(let commit) = goal.expectation, !commit.isNegated, !values.contains(commit.tag) else { continue }
      values.append(commit.tag)
    }
    return values
  }
}

extension ActionMenus {
  static func ofSelectedNode(_ context: RenderContext, task: LessonTask?) -> [ScreenAction] {
    guard let run = context.source.run else { return [] }
    return [ActionMenus(run: run, context: context, task: task).node(context.ui.selectedNode)]
  }

  /// Answers a click on a picture that is not a pane.
  static func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard let run = context.source.run else { return [] }
    return switch target {
    case .node(let node): [.select(node), .openNodeMenu]
    case .cell(let node, let index): ScreenAction.following(entryAt: index, of: node, context)
    case .message(let number): [.pause, ActionMenus(run: run, context: context).link(of: number)]
    default: []
    }
  }
}
