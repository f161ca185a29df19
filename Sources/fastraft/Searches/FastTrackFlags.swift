import ArgumentParser
import RaftSimulation

/// The flags that enable the extensions of the fast track.
struct FastTrackFlags: ParsableArguments {
  @Flag(
    name: .long, help: "Use the settings of real nodes: --eager, --avoid-stalls, --votes-by-id, --merge-messages and --bound-proposals.")
  var tuned: Bool = false

  @Flag(name: .long, help: "Make leaders append a fast-track proposal as soon as it arrives, instead of waiting for a majority to vote.")
  var eager: Bool = false

  @Flag(
    name: .long,
    help: """
      Keep fast proposals from stalling after faults. With this option, a lagging node sends new proposals through the leader, and learns \
      from other nodes whether its earlier proposals committed. If a proposal's index would leave a gap in the leader's log, the leader \
      fills the gap at once.
      """)
  var avoidStalls: Bool = false

  @Flag(
    name: .customLong("votes-by-id"), help: "Save bandwidth by sending only a value's ID in fast-track votes, instead of the whole value.")
  var votesByID: Bool = false

  @Flag(name: .long, help: "Merge messages of the same kind that a node sends to one peer at the same time.")
  var mergeMessages: Bool = false

  @Flag(
    name: .long,
    help: """
      Send a fast proposal that loses its index through the leader, give up on one after two election timeouts, and vote only for recent \
      proposals.
      """)
  var boundProposals: Bool = false

  var options: FastTrackOptions {
    if tuned { return .tuned }
    return FastTrackOptions(
      appendsEagerly: eager, avoidsStalls: avoidStalls, votesByContentID: votesByID, mergesMessages: mergeMessages,
      boundsProposals: boundProposals)
  }

  /// Throws a validation error if `conflict` is true and any of these flags is set. `other` names the conflicting option.
  func reject(if conflict: Bool, with other: String) throws {
    let flags: [(isSet: Bool, name: String)] = [
      (eager, "--eager"), (avoidStalls, "--avoid-stalls"), (votesByID, "--votes-by-id"), (mergeMessages, "--merge-messages"),
      (boundProposals, "--bound-proposals"), (tuned, "--tuned"),
    ]
    guard conflict, let name: String = flags.first(where: \.isSet)?.name else { return }
    throw ValidationError("\(name) cannot be combined with \(other)")
  }
}
