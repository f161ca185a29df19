import ArgumentParser
import RaftSimulation

/// The flags that enable the extensions of the fast track.
struct FastTrackFlags: ParsableArguments {
  @Flag(name: .long, help: "Leaders append a fast proposal as soon as it arrives.")
  var eager: Bool = false

  @Flag(name: .long, help: "Lagging proposers learn outcomes from rejections, and leaders fill gaps immediately.")
  var avoidStalls: Bool = false

  @Flag(name: .customLong("votes-by-id"), help: "Fast votes carry a content ID instead of the value.")
  var votesByID: Bool = false

  @Flag(name: .long, help: "Nodes merge the messages of one kind that they send to a peer together.")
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
