import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// How many of the last indexes a new run takes over.
  private static let givenIndexCount: LogIndex = 1000

  /// Handles `:given`, which starts a new run from the current logs and terms.
  ///
  /// - Parameter change: The rest of a `given` line, to apply to that state. It may be empty.
  mutating func startFromCurrentState(changing change: String) {
    if refuseIfLive() { return }
    let last: LogIndex = max(source.lastIndex, 1)
    let view: ClusterView = source.clusterView(
      indexes: max(last, Self.givenIndexCount) - Self.givenIndexCount + 1...last, messagesFrom: nil)
    let members: MembershipView? = source.run?.membership
    let voters: [NodeView] = view.nodes.filter { members?.voters.contains($0.id) ?? ($0.role != .learner && $0.role != .nonMember) }
    let learners: [NodeView] = view.nodes.filter { members?.learners.contains($0.id) ?? ($0.role == .learner) }
    guard !voters.isEmpty, voters.count + learners.count <= ClusterSettings.nodeCountMax else {
      return problem(
        "A simulation needs 1 to \(ClusterSettings.nodeCountMax) members, but this cluster has \(voters.count + learners.count).")
    }
    var settings: ClusterSettings = source.run?.settings ?? ClusterSettings(fastPath: view.fastTrack != .unsupported)
    (settings.nodeCount, settings.learnerCount, settings.dropsWhenDown) = (voters.count, learners.count, true)
    (settings.bootstrap, settings.isRecorded, settings.recordedIDs) = (false, false, [])
    let copy: ShownState = ShownState(of: voters + learners, in: view)
    if let reason: String = copy.obstacle { return problem("Cannot start from here: \(reason).") }
    settings.given = copy.state
    if !change.isEmpty {
      do throws(CommandSyntaxError) { try settings.given.edit(change) } catch { return problem(error.description) }
    }
    do throws(GivenState.Flaw) { try settings.given.check(in: settings) } catch {
      return problem("Cannot start from this state: \(error.problem).")
    }
    let action: ScreenAction = .start(settings, note: copy.note)
    if hasUnsaved && run.eventCount > 0 { return open(ConfirmLeaveOverlay(opening: action, unsavedCount: autosave.unsavedCount)) }
    perform([action])
  }

  /// Replaces the run with a new one that has no events yet.
  mutating func start(_ settings: ClusterSettings, note: String) {
    let before: ClusterScreen = self
    self = ClusterScreen(SimulationSource(Run(settings: settings)), preferences, title: nil)
    copySettings(of: before)
    autosave.unsavedCount = 1
    notice = Notice(text: "New run from these logs and terms\(note). :save FILE writes them as given lines.", kind: .information)
  }
}
