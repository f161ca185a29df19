import Raft

/// Finds an election that began because the whole program stood still, as it does on an overloaded machine.
struct PauseHint {
  private struct Silence {
    /// The position of the first event after it.
    let end: Int32
    let milliseconds: Int
  }

  /// After a pause, every overdue timer fires within this time, or within this many events.
  private static let wakingMilliseconds: Int = 50
  private static let wakingEvents: Int32 = 8
  /// How far to look before a campaign for the pause, and after the pause for the leader's heartbeat.
  private static let eventsBeforeMax: Int32 = 32
  private static let eventsAfterMax: Int = 64
  /// The heartbeat interval is estimated from the last messages. It needs a few gaps, not counting those within a burst.
  private static let sampledMessagesMax: Int = 5000
  private static let sampledGapsMin: Int = 4
  private static let burstMilliseconds: Int = 5

  let stall: Stall
  private var replay: Replay { stall.replay }

  func run(_ findings: inout Findings) {
    guard stall.needsStableLeader, let interval = heartbeatInterval else { return }
    for campaign in stall.recentCampaigns.reversed() where stall.endsSoon(after: campaign.position) {
      if let hint = pause(before: campaign, heartbeatInterval: interval) { return findings.add(hint) }
    }
  }

  private func pause(before campaign: Campaign, heartbeatInterval interval: Int) -> Hint? {
    let ordinarySilenceMax = max(2 * interval, ElectionTimeout.shortestMilliseconds)
    guard let silence = longestSilence(before: campaign.position), silence.milliseconds > ordinarySilenceMax else { return nil }
    guard let leader = stall.elections[campaign.term - 1], leader.position < silence.end else { return nil }
    // A leader that is merely blocked does not wake up together with its followers.
    guard sendsAppend(leader, justAfter: silence) else { return nil }
    return Hint(.pause, at: silence.end, node: campaign.node) {
      "No node did anything for \(silence.milliseconds) ms before this, although leaders send about every \(interval) ms. "
        + "\(replay.subject(campaign.node)) then started an election in term \(campaign.term). The machine may be overloaded."
    }
  }

  private func sendsAppend(_ leader: Elections.Election, justAfter silence: Silence) -> Bool {
    for position in (silence.end..<replay.end).prefix(Self.eventsAfterMax) {
      guard let message = replay.messages.message(at: position), message.position == position else { continue }
      guard message.isAppend, message.from == leader.node, message.details.term == leader.term else { continue }
      if position < silence.end + Self.wakingEvents { return true }
      if replay.milliseconds(from: silence.end, to: position).isBelow(Self.wakingMilliseconds) { return true }
    }
    return false
  }

  /// The longest time without an event that ends at the position or just before it.
  private func longestSilence(before position: Int32) -> Silence? {
    let first = max(position - Self.eventsBeforeMax, 0)
    let timed = (first...position).filter { replay.events[Int($0)].time != nil }
    var longest: Silence?
    for (start, end) in zip(timed, timed.dropFirst()) {
      guard replay.milliseconds(from: end, to: position).isBelow(Self.wakingMilliseconds) else { continue }
      guard let length = replay.milliseconds(from: start, to: end), length > (longest?.milliseconds ?? 0) else { continue }
      longest = Silence(end: end, milliseconds: length)
    }
    return longest
  }

  /// The median time between a leader's heartbeats, in milliseconds.
  private var heartbeatInterval: Int? {
    var latest: [Route: Int32] = [:]
    var gaps: [Int] = []
    for message in replay.messages.messages.suffix(Self.sampledMessagesMax) where message.isAppend && !message.hasEntries {
      guard let previous = latest.updateValue(message.position, forKey: Route(of: message)) else { continue }
      if let gap = replay.milliseconds(from: previous, to: message.position), gap > Self.burstMilliseconds { gaps.append(gap) }
    }
    guard gaps.count >= Self.sampledGapsMin else { return nil }
    return gaps.sorted()[gaps.count / 2]
  }
}
