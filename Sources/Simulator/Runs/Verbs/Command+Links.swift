import Raft
import Simulation

/// The commands that inject and heal network faults.
extension Command {
  static let links: [Verb] = [
    cut.verb, reconnect.verb, block.verb, unblock.verb, loss.verb, latency.verb, slow.verb, partition.verb, isolate.verb, heal.verb,
  ]

  package static let cut = TypedVerb(
    "cut", .links(isCutting: true), help: "cuts links in one or both directions", codes: 15, input: Input.cut
  ) { if case .cut(let links) = $0 { links } else { nil } }

  package static let reconnect = TypedVerb(
    "reconnect", .links(isCutting: false), help: "heals cut links", codes: 16, input: Input.reconnect
  ) { if case .reconnect(let links) = $0 { links } else { nil } }

  package static let block = TypedVerb(
    "block", Pair(.anyLinks, .kind), help: "blocks one kind of message on the given links", codes: 45,
    input: Input.block
  ) { if case .block(let links, let kind) = $0 { (links, kind) } else { nil } }

  package static let unblock = TypedVerb(
    "unblock", Pair(.anyLinks, .kind), help: "unblocks one kind of message on the given links", codes: 46, input: Input.unblock
  ) { if case .unblock(let links, let kind) = $0 { (links, kind) } else { nil } }

  package static let loss = TypedVerb(
    "loss", Pair(.anyLinks, .percent(100)), help: "makes links drop this percentage of messages at random. Use 0 for no loss", codes: 53,
    input: Input.loseMessages
  ) { if case .loseMessages(let links, let percent) = $0 { (links, percent) } else { nil } }

  package static let latency = TypedVerb(
    "latency", LatencyParameter(), help: "sets the minimum delay of links", codes: 54, input: Input.setLatency
  ) { if case .setLatency(let links, let microseconds) = $0 { (links, microseconds) } else { nil } }

  package static let slow = TypedVerb(
    "slow", Pair(.node(.known), SlownessParameter()), help: "makes a node slow: all its links take longer, by default 100 ms",
    inputs: { run, arguments throws(CommandFailure) in try run.inputs(slowing: try run.known(arguments.0), by: arguments.1) })

  package static let partition = TypedVerb(
    "partition", .groups, help: "cuts all links between groups. Any remaining nodes form one more group",
    inputs: { run, groups throws(CommandFailure) in [.cut(try run.changed(try run.partition(groups), isCut: true))] })

  package static let isolate = TypedVerb(
    "isolate", .node, help: "cuts all links to and from the node",
    inputs: { run, node throws(CommandFailure) in [.cut(try run.changed(run.isolation(of: try run.known(node)), isCut: true))] })

  package static let heal = TypedVerb(
    "heal", NoParameters(), help: "removes all link faults (cuts, blocked messages, loss and latency)", codes: 17, input: { _ in .heal },
    held: { $0 == .heal ? () : nil })

  /// The command as JSON fields spell it. Programs match on those values, so `reconnect` keeps its first name there.
  package var exportedText: String {
    verb.name == Self.reconnect.name ? "mend" + description.dropFirst(verb.name.count) : description
  }
}
