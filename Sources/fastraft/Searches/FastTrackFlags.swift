import ArgumentParser
import RaftSimulation

/// The flags that enable the extensions of the fast track.
struct FastTrackFlags: ParsableArguments {
  @Flag(name: .long, help: "Leaders append a fast proposal as soon as it arrives.")
  var eager: Bool = false

  @Flag(name: .long, help: "Lagging proposers learn outcomes from rejections, and leaders fill gaps immediately.")
  var avoidStalls: Bool = false

  var options: FastTrackOptions { FastTrackOptions(appendsEagerly: eager, avoidsStalls: avoidStalls) }

  /// Rejects the flags if `conflict` holds, naming the `other` option.
  func reject(if conflict: Bool, with other: String) throws {
    guard conflict && (eager || avoidStalls) else { return }
    throw ValidationError("\(eager ? "--eager" : "--avoid-stalls") cannot be combined with \(other)")
  }
}
