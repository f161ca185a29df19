import Raft

/// Finds an election that began because the whole program stood still, as it does on an overloaded machine.
struct PauseHint {
  private let stall: Stall
  private let replay: Replay

  init(_ stall: Stall) { (self.stall, replay) = (stall, stall.replay) }

  func run(_ findings: inout Findings) {
    guard stall.needsStableLeader, let interval = heartbeatInterval else { return }
    for campaign in stall.recentCampaigns.suffix(200).reversed() where stall.milliseconds(since: campaign.position) ?? .max < 3000 {
      guard let (end, length) = longestSilence(before: campaign.position), length > max(2 * interval, 150),
        let leader = stall.elections[campaign.term - 1], leader.position < end,
        // A leader that is merely blocked does not wake up together with its followers.
        (end..<min(end + 64, replay.end)).contains(where: { (position: Int32) -> Bool in
          guard let message = replay.messages.message(at: position), message.position == position else { return false }
          return message.isAppend && message.from == leader.node && message.details.term == leader.term
            && (position < end + 8 || replay.milliseconds(from: end, to: position) ?? .max < 50)
        })
      else { continue }
      return findings.add(.pause, .hint, at: end, node: campaign.node) {
        "No node did anything for \(length) ms before this, although leaders send about every \(interval) ms. "
          + "\(replay.subject(campaign.node)) then started an election in term \(campaign.term). The machine may be overloaded."
      }
    }
  }

  /// The longest time without an event that ends at the position or just before it.
  private func longestSilence(before position: Int32) -> (end: Int32, length: Int)? {
    let timed: [Int32] = (max(position - 32, 0)...position).filter { replay.events[Int($0)].time != nil }
    var longest: (end: Int32, length: Int)?
    for (start, end) in zip(timed, timed.dropFirst()) where replay.milliseconds(from: end, to: position) ?? .max < 50 {
      if let length = replay.milliseconds(from: start, to: end), length > longest?.length ?? 0 { longest = (end, length) }
    }
    return longest
  }

  /// The median time between a leader's heartbeats, in milliseconds.
  private var heartbeatInterval: Int? {
    var (latest, gaps): ([[Int]: Int32], [Int]) = ([:], [])
    for message in replay.messages.messages.suffix(5000) where message.isAppend && message.details.entryCount ?? 0 == 0 {
      let previous: Int32? = latest.updateValue(message.position, forKey: [Int(message.from), Int(message.to), message.details.term ?? 0])
      if let gap = previous.flatMap({ replay.milliseconds(from: $0, to: message.position) }), gap > 5 { gaps.append(gap) }
    }
    return gaps.count < 4 ? nil : gaps.sorted()[gaps.count / 2]
  }
}
