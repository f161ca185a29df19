import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// The commands that change the cluster as a whole: `:new` and `:direct`.
enum NewClusterCommand {
  /// Handles `:new`. Without words it opens the form.
  static func action(for words: String, in session: Session) -> ScreenAction {
    if let refusal = session.refusalToReplace { return refusal }
    if words.isEmpty { return .open(NewClusterOverlay(like: session.run?.settings ?? ClusterSettings())) }
    let settings: ClusterSettings
    do { settings = try ScenarioSettings.changing(ClusterSettings().forNewCluster(), by: words) } catch {
      return .problem(error.description)
    }
    return .startCluster(settings)
  }

  /// Handles `:direct`.
  ///
  /// - Parameter wanted: Nil to toggle.
  static func switchDirectCommits(_ wanted: Bool?, in session: inout Session) -> [ScreenAction] {
    guard var settings = session.run?.settings else { return [] }
    if settings.isRecorded { return [.problem("Real nodes keep the settings that they were started with.")] }
    if !settings.fastPath && wanted != false {
      return [.open(ConfirmationOverlay(replayingWith: "fast direct", for: "direct", then: nil))]
    }
    guard settings.fastPath else { return [.inform("Direct commits are already off.")] }
    let isOn = wanted ?? (session.run?.hasDirectCommits(true) == false)
    let state = isOn ? "on" : "off"
    if session.run?.hasDirectCommits(isOn) == true { return [.inform("Direct commits are already \(state).")] }
    if isUntouched(session) {
      // There is nothing to keep, so spare the picture the restarts and a second election.
      settings.options[.direct] = isOn
      let reselection = ScreenAction.select(session.selection.node, isChosen: false)
      let notice = ScreenAction.inform("Direct commits are \(state) at every node. This is a new run.")
      return [.movingOn(to: .startCluster(settings)), reselection, notice]
    }
    return session.inSimulation { simulation in
      simulation.perform("direct \(state)") { run in
        run.restartNodes(with: NodeSetting(.direct, isOn ? 1 : 0))
        return PerformResult(note: "the running nodes have restarted with the new setting")
      }
    }
  }

  private static func isUntouched(_ session: Session) -> Bool {
    guard let run = session.run, session.title == nil, !session.isChanged else { return false }
    guard run.branches.count == 1, run.isAtHead else { return false }
    return run.stateDigest() == Start(clusterWithExactly: run.settings).run.stateDigest()
  }
}

extension Run {
  /// The ways to name the cluster's mode, which `:direct` may have changed since the start.
  var modeNames: [String] {
    var current = settings
    if hasDirectCommits(!current.options[.direct]) { current.options[.direct].toggle() }
    return current.modeNames
  }

  /// Whether every node has direct commits in this state, both now and after its next restart.
  fileprivate func hasDirectCommits(_ isOn: Bool) -> Bool {
    cluster.nodes.allSatisfy { node in
      let configured = node.ownSettings.first { $0.name == .direct }.map { $0.value == 1 } ?? settings.options[.direct]
      let current = node.raft?.replica.config.rules.commitsDirectly ?? configured
      return configured == isOn && current == isOn
    }
  }

  /// Changes a setting of every node. A node reads its settings only when it starts, so the running ones restart.
  fileprivate mutating func restartNodes(with setting: NodeSetting) {
    // A restart would cut off the clients that are still waiting.
    if leaderID != nil { _ = try? perform(.settle()) }
    let leader = leaderID
    for node in nodeIDs {
      apply(.configure(node, setting))
      guard cluster.running(node) != nil else { continue }
      apply(.crash(node, .now))
      apply(.restart(node))
    }
    guard let leader else { return }
    apply(.campaign(leader))
    prepareForProposal()
    // With timed leases, a restarted node withholds its vote for a while, so another node may have won.
    guard let winner = leaderID, winner != leader else { return }
    apply(.transfer(to: leader))
    prepareForProposal()
  }
}
