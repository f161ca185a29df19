import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// The last events up to the cursor, as a time-space diagram draws them.
  ///
  /// - Parameter first: the first event of the stretch; behind the cursor there is none, and only what is on its way is seen.
  ///
  /// Complexity: linear in the events of the stretch and what they set off.
  public func timeSpace(from first: Int) -> TimeSpaceView {
    var builder = TimeSpaceBuilder(run: self, first: max(first, 1))
    if builder.first <= cursor {
      for record in records(builder.first...cursor) { builder.add(record) }
    }
    return builder.view
  }

  /// What a message says, without its kind and link.
  public func text(of item: InFlightMessage) -> String { Explainer(cluster).text(of: item.message) }

  /// A message of the diagram as a list has it.
  public func listed(_ message: TimedMessage) -> FlowItem {
    let status: MessageStatus =
      switch message.fate {
      case .arrived: .inFlight
      case .lost(_, _, let status), .onItsWay(_, let status): status
      }
    return FlowItem(item: message.item, text: text(of: message.item), status: status, passage: status)
  }

  /// The message whose arrival led to this one; nil when an input did.
  public func cause(of item: InFlightMessage) -> InFlightMessage? {
    guard case .delivered(let cause)? = record(of: item.sentByEvent)?.facts.first else { return nil }
    return cause
  }
}
