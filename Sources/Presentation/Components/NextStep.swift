import Raft
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation

/// Something that a person may want to do next, with the key for it.
struct NextStep: Hashable, Sendable {
  /// The action whose key is shown.
  var action: Action
  /// What the key leads to, in a few words.
  var text: String

  init(_ action: Action, _ text: String) {
    self.action = action
    self.text = text
  }
}

extension NextStep {
  /// What lies close at hand where the run stands, most useful first. Shown wherever there is room for it, so that nobody has to know the
  /// program to go on.
  static func steps(_ scene: Scene, _ view: ClusterView) -> [NextStep] {
    if !scene.run.isAtHead { return stepsInThePast }
    var steps = view.leader == nil ? stepsWithoutLeader(scene, view) : stepsWithLeader(scene, view)
    steps.append(NextStep(.back, "one event back; acting there starts a branch, nothing is lost"))
    steps.append(
      NextStep(.gallery, "\(BuiltInLesson.all.count) lessons and \(BuiltInScenario.all.count) scenarios, each with one line"))
    steps.append(NextStep(.legend, "what every mark means;  \(scene.keys.name(of: .help)) every key"))
    return steps
  }

  private static var stepsInThePast: [NextStep] {
    [
      NextStep(.forward, "one event on, as it is recorded"), NextStep(.nextMilestone, "on to the next election, decision, commit or fault"),
      NextStep(.end, "to the end of the run"), NextStep(.propose, "or do anything else: it starts a branch, and this future stays"),
    ]
  }

  private static func stepsWithLeader(_ scene: Scene, _ view: ClusterView) -> [NextStep] {
    let leader = view.leader.map(nodeName) ?? ""
    return [
      NextStep(
        .propose, "propose at \(nodeName(scene.selectedNode)), then \(scene.keys.name(of: .forward)) message after message: watch the votes"
      ),
      NextStep(.contend, "two nodes propose at once, for the same index"),
      NextStep(.killLeader, "crash the leader \(leader), best while messages are on their way"),
      NextStep(.race, "race the fast track against classic Raft"),
    ]
  }

  private static func stepsWithoutLeader(_ scene: Scene, _ view: ClusterView) -> [NextStep] {
    var steps = [
      NextStep(
        .campaign,
        "let \(nodeName(scene.selectedNode)) time out: it starts an election (\(scene.keys.name(of: .rowDown)) \(scene.keys.name(of: .rowUp)) select)"
      ),
      NextStep(.nextMilestone, "or let time pass until somebody does"),
      NextStep(.whyNot, "why nobody is elected yet"),
    ]
    if let down = view.links.downNodes.first {
      steps.append(NextStep(.restart, "restart the selected node; \(nodeName(down)) is down"))
    }
    return steps
  }

  /// A word on where to look, behind the answer to a key that reached a milestone; empty when nothing is called for.
  static func advice(after record: EventRecord, leader: NodeID?, selectedNode: NodeID, _ keys: KeyMap) -> String {
    if record.milestones.isEmpty { return "" }
    if record.milestones.contains(.election), let leader {
      return "   \(nodeName(leader)) leads: \(keys.name(of: .recovery)) shows what its voters reported"
    }
    if record.milestones.contains(.commitFast) { return "   committed fast: \(keys.name(of: .why)) says why that is safe" }
    if record.milestones.contains(.fault) && leader == nil {
      return "   nobody leads: \(keys.name(of: .campaign)) lets \(nodeName(selectedNode)) stand, what was sent still arrives"
    }
    return ""
  }
}
