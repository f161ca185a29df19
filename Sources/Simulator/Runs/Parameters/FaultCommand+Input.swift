import Raft
import RaftRecording
import Simulation

extension FaultCommand {
  /// Converts a simulation input to the equivalent command for real nodes. Returns nil if there is none.
  init?(_ input: Input) {
    func of(_ links: [Link], _ change: LinkChange) -> FaultCommand { .links(links.map { Direction(from: $0.from, to: $0.to) }, change) }
    switch input {
    case .cut(let links): self = of(links, .cut(true))
    case .reconnect(let links): self = of(links, .cut(false))
    case .block(let links, let kind): self = of(links, .block(kind, true))
    case .unblock(let links, let kind): self = of(links, .block(kind, false))
    case .loseMessages(let links, let percent): self = of(links, .loss(percent: percent))
    case .setLatency(let links, let microseconds): self = of(links, .latency(milliseconds: Int(microseconds / 1000)))
    case .heal: self = .heal
    case .crash(let node, .now): self = .node(node, .crash)
    case .restart(let node): self = .node(node, .restart)
    case .campaign(let node): self = .node(node, .campaign)
    case .transfer(let node): self = .node(node, .transfer)
    case .propose(let node, let value): self = .node(node, .propose(value))
    case .put(let node, let key, let value) where !key.unicodeScalars.contains(" "): self = .node(node, .put(key: key, value: value))
    // Reject all other inputs, so that a newly added command cannot reach a real node by accident.
    default: return nil
    }
  }

  /// The command as the screen shows it. Nodes are sent `description`, which says `mend` for `reconnect`.
  package var shownText: String {
    guard case .links(_, .cut(false)) = self else { return description }
    return "reconnect" + description.drop { $0 != " " }
  }

  /// The event that represents this fault command in a run's journal.
  package var event: RecordedStep.Event { .faultApplied(shownText, links: linkInput) }

  /// The input that makes the same link change in the simulation, or nil if there is none. Recordings contain node state but not link
  /// state, so link faults must be applied to the simulated network separately.
  private var linkInput: Input? {
    guard case .links(let directions, let change) = self else { return self == .heal ? .heal : nil }
    let links = directions.map { Link(from: $0.from, to: $0.to) }
    return switch change {
    case .cut(let isCut): isCut ? .cut(links) : .reconnect(links)
    case .block(let kind, let isBlocked): isBlocked ? .block(links, kind) : .unblock(links, kind)
    case .loss(let percent): .loseMessages(links, percent: percent)
    case .latency(let milliseconds): .setLatency(links, microseconds: UInt64(milliseconds) * 1000)
    case .hold: nil
    }
  }
}
