import Raft
import Simulation

/// An input that neither playing nor stepping would have made, with what it takes to repeat it in another cluster.
package struct RunAction: Hashable, Sendable {
  package let input: Input
  package let event: Int
  /// The simulated time before the input, in microseconds.
  package let time: UInt64
  /// Whether nothing was under way before the input.
  package var followedIdle: Bool
  /// Whether it only lets the run go on: an early tick, or a delivery that finishes a wave before the next one begins.
  package private(set) var isStep: Bool
  private(set) var message: MessageLikeness?

  package init(_ input: Input, after state: Cluster) {
    self.input = input
    event = state.eventCount + 1
    time = state.time
    followedIdle = state.isNetworkQuiet && state.isSettled
    isStep = input == .tick(nil)
    guard let number = input.handledMessage, let item = state.network.message(number) else { return }
    message = MessageLikeness(item, in: state)
    guard case .deliver = input, !item.isHeld else { return }
    let ahead = state.network.messages.prefix { $0.number != number }
    isStep = ahead.allSatisfy { $0.sentByEvent > item.sentByEvent || state.network.status(of: $0) != .inFlight }
  }

  /// The link of a dropped message.
  package var link: Link? { if case .drop = input { message?.link } else { nil } }
}
