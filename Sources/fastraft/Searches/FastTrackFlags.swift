import ArgumentParser
import RaftSimulation

/// The flags that enable the extensions of the fast track.
struct FastTrackFlags: ParsableArguments {
  @Flag(name: .long, help: "Make leaders append a fast proposal as soon as it arrives, without waiting for votes.")
  var eager: Bool = false

  @Flag(
    name: .long,
    help: "Let a lagging proposer learn from rejections whether its proposal committed, and make leaders fill log gaps at once.")
  var avoidStalls: Bool = false

  @Flag(name: .customLong("votes-by-id"), help: "Make fast votes carry the value's ID instead of the value itself.")
  var votesByID: Bool = false

  @Flag(name: .long, help: "Merge messages of the same kind that a node sends to the same peer at the same time.")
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
