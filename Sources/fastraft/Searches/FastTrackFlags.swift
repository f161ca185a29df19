import ArgumentParser
import RaftSimulation

/// The flags that enable the extensions of the fast track.
struct FastTrackFlags: ParsableArguments {
  @Flag(name: .long, help: "Make leaders append a fast-track proposal as soon as it arrives, instead of waiting for a majority to vote.")
  var eager: Bool = false

  @Flag(
    name: .long,
    help: """
      Keep fast proposals from stalling after faults. A lagging node sends new proposals through the leader, and learns from other nodes \
      whether its earlier proposals committed. A leader immediately fills any gap in its log below a proposal.
      """)
  var avoidStalls: Bool = false

  @Flag(
    name: .customLong("votes-by-id"), help: "Save bandwidth by sending only a value's ID in fast-track votes, instead of the whole value.")
  var votesByID: Bool = false

  @Flag(name: .long, help: "Send fewer messages by merging those of the same kind that a node sends to the same peer at the same time.")
  var mergeMessages: Bool = false

  var options: FastTrackOptions {
    FastTrackOptions(appendsEagerly: eager, avoidsStalls: avoidStalls, votesByContentID: votesByID, mergesMessages: mergeMessages)
  }

  /// Throws a validation error if `conflict` is true and any of these flags is set. `other` names the conflicting option.
  func reject(if conflict: Bool, with other: String) throws {
    let flags: [(isSet: Bool, name: String)] = [
      (eager, "--eager"), (avoidStalls, "--avoid-stalls"), (votesByID, "--votes-by-id"), (mergeMessages, "--merge-messages"),
    ]
    guard conflict, let name: String = flags.first(where: \.isSet)?.name else { return }
    throw ValidationError("\(name) cannot be combined with \(other)")
  }
}
