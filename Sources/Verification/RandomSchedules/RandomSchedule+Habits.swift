import Raft
import Simulation

/// Gives the applications the habits that the library allows, and steers the schedule toward the moments at which those matter.
extension RandomSchedule {
  /// Changes the habits of a node that is about to restart.
  mutating func changeHabits(of id: NodeID) {
    for name in NodeSetting.Name.ofApplication where name != .asyncWrites || !cluster.settings.hasSlowDisks {
      let element = UInt64(name.rawValue)
      guard happens(.isHabitChanged, 600, of: element) else { continue }
      let permille: UInt64 = name == .asyncWrites ? 300 : 600
      add(.configure(id, NodeSetting(name, happens(.isHabitOn, permille, of: element) ? 1 : 0)))
    }
  }

  /// Restarts every node, which gives it its habits, and then founds the cluster if that is left to the schedule.
  mutating func startApplications() {
    for node in cluster.nodes { crashAndRestart(node.id) }
    guard cluster.settings.isUnfounded else { return }
    // The manual promises a leader only if one founder has stored the whole bootstrap.
    let founders: [NodeID] = cluster.initialConfState.voters
    let complete: NodeID = any(founders, .completeFounder)
    for founder in founders where founder == complete || happens(.isFounderPrompt, 600) {
      let crashes: Bool = founder != complete && happens(.doesFounderCrash, 600)
      if crashes { add(.crash(founder, any([.beforeWrite, .duringWrite, .duringWrite, .afterWrite], .crashPoint))) }
      add(.bootstrap(founder))
      persistAll(of: founder)
      if !isAlive(founder) { add(.restart(founder)) }
    }
  }

  mutating func habitInput() -> Input? { lateBootstrap() ?? snapshotMishap() ?? overtakenChange() ?? secondRead() ?? outlivedForward() }

  /// Bootstraps a founder whose log is still empty, above all once it has voted.
  private func lateBootstrap() -> Input? {
    guard cluster.settings.isUnfounded else { return nil }
    let late: NodeID? = cluster.initialConfState.voters.first { founder in
      guard let replica: Replica = cluster.running(founder)?.replica, replica.log.lastIndex == 0 else { return false }
      return happens(.isBootstrapped, replica.vote == noNode ? 5 : 200, of: founder.value)
    }
    return late.map { .bootstrap($0) }
  }

  /// Crashes the receiver of a snapshot that was just sent while it stores that, or makes the transfer very slow.
  private mutating func snapshotMishap() -> Input? {
    let event: Int = cluster.eventCount
    guard let item: InFlightMessage = cluster.network.messages.first(where: { $0.sentByEvent == event && $0.message.kind == .snapshot }),
      cluster.network.status(of: item) == .inFlight
    else { return nil }
    if happens(.isSnapshotSlow, 60) {
      slowDown(item)
      return .tick(nil)
    }
    guard happens(.doesSnapshotCrash, 400) else { return nil }
    add(.crash(item.message.to, any([.duringWrite, .afterWrite], .crashPoint)))
    return .deliver(item.number)
  }

  /// Crashes the receiver of a snapshot, so that its sender is told of a success in vain, and holds the next for longer than a leader
  /// waits without reports (rule D10).
  private mutating func slowDown(_ first: InFlightMessage) {
    let ticksMax: Int = 11 * cluster.settings.electionTicks
    let start: SimulatedNode? = cluster.node(first.sender)
    guard start?.habits.reportsSnapshots == true else { return }
    add(.crash(first.message.to, .beforeWrite))
    add(.deliver(first.number))
    persistAll(of: first.message.to)
    if !isAlive(first.message.to) { add(.restart(first.message.to)) }
    guard cluster.running(first.sender)?.replica.hearsSnapshotReports == true else { return }
    var heldIndexes: [LogIndex] = []
    // Any other transfer between the two would bring a report of its own.
    guard snapshots(on: first.link).isEmpty else { return }
    for _ in 0..<ticksMax {
      add(.tick(first.sender))
      deliverAll { schedule in
        for item in schedule.snapshots(on: first.link) where !item.isHeld {
          heldIndexes.append(item.message.snapshot?.index ?? 0)
          schedule.add(.hold(item.number))
        }
      }
      guard let now: RunningNode = cluster.running(first.sender), now.role == .leader, now.term == first.message.term else { return }
      let hasChangedMembers: Bool = cluster.node(first.sender)?.confState != start?.confState
      if hasChangedMembers || failure != nil { return }
      if Set(heldIndexes).count < heldIndexes.count { return fail(.snapshotRepeated(leader: first.sender, follower: first.message.to)) }
    }
  }

  private func snapshots(on link: Link) -> [InFlightMessage] {
    cluster.network.messages.filter { $0.message.kind == .snapshot && $0.link == link }
  }

  /// Completes all writes, and delivers all messages that can arrive. `prepare` runs before each step.
  mutating func deliverAll(prepare: (inout RandomSchedule) -> Void = { _ in }) {
    let stepsMax: Int = 1000
    for _ in 0..<stepsMax where failure == nil {
      prepare(&self)
      let next: Input = cluster.nextStepInput
      if next == .tick(nil) { return }
      add(next)
    }
  }

  /// Pauses a follower's state machine just before a membership change, and lets a snapshot with a later change overtake it (rule D3).
  private mutating func overtakenChange() -> Input? {
    guard happens(.isChangeOvertaken, 2), let leader: NodeID = cluster.leader, let slow: NodeID = anyLive(), slow != leader else {
      return nil
    }
    guard cluster.canPauseApplication(of: slow), cluster.node(slow)?.isApplicationHeld == false else { return nil }
    let links: [Link] = Link.both(leader, slow).filter { !cluster.network.isCut($0) }
    add(.holdApplication(slow, true))
    for isFirst in [true, false] {
      if let change: Input = membershipInput() { add(change) }
      deliverAll()
      if isFirst && !links.isEmpty { add(.cut(links.sorted())) }
    }
    add(.compact(leader, nil))
    add(.tick(nil))
    if !links.isEmpty { add(.reconnect(links.sorted())) }
    add(.tick(nil))
    deliverAll()
    return .holdApplication(slow, false)
  }

  /// Holds the answer to a read until a write has committed and the same node has begun another read (rule D9).
  private mutating func secondRead() -> Input? {
    let event: Int = cluster.eventCount
    guard let answer = cluster.network.messages.first(where: { $0.sentByEvent == event && $0.message.kind == .readIndexResponse }),
      cluster.node(answer.message.to)?.habits.reusesContexts == true, happens(.isReadOvertaken, 300)
    else { return nil }
    let key: String = key()
    let links: [Link] = [answer.link].filter { !cluster.network.isCut($0) }
    if links.isEmpty { return nil }
    add(.hold(answer.number))
    add(.block(links, .append))
    add(.put(node: answer.sender, key: key, value: nextValue()))
    deliverAll()
    add(.read(node: answer.message.to, key: key))
    add(.deliver(answer.number))
    return .unblock(links, .append)
  }
}

extension RandomSchedule {
  /// Holds one copy of a resent forward until its receiver has appended the other, restarted and campaigned again (rule E13).
  private mutating func outlivedForward() -> Input? {
    let event: Int = cluster.eventCount
    guard let first: InFlightMessage = cluster.network.messages.first(where: { $0.sentByEvent == event && $0.message.isResendable }),
      cluster.network.status(of: first) == .inFlight, happens(.isForwardOutlived, 60)
    else { return nil }
    for _ in 0..<cluster.settings.limits.fastRetransmitTicks { add(.tick(first.sender)) }
    let copies: [InFlightMessage] = cluster.network.messages.filter { $0.link == first.link && $0.message.entries == first.message.entries }
    guard copies.count > 1 else { return .tick(nil) }
    let late: MessageNumber = any(copies, .lateCopy).number
    add(.hold(late))
    deliverAll()
    crashAndRestart(first.message.to)
    for node in cluster.nodes where node.isAlive { add(.forgetLeader(node.id)) }
    add(.campaign(first.message.to))
    deliverAll()
    return .release(late)
  }
}
