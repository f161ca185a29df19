import Raft
import Runs
import Simulation

extension Run {
  /// The details of a message that was delivered or dropped in an event.
  package func endedMessage(_ number: MessageNumber, in event: Int) -> MessageDetails? {
    for fact in record(of: event)?.facts ?? [] {
      switch fact {
      case .delivered(let item) where item.number == number, .dropped(let item) where item.number == number:
        return MessageDetails(item: item, text: text(of: item), status: .inFlight, statusIfReleased: .inFlight)
      case .lost(let item, let status) where item.number == number:
        return MessageDetails(item: item, text: text(of: item), status: status, statusIfReleased: status)
      default: continue
      }
    }
    return nil
  }

  /// The event up to the cursor in which a message was delivered or lost.
  package func event(ending number: MessageNumber) -> Int? {
    records(ofEventsAfter: 0).prefix(cursor).first { record in
      record.facts.contains { fact in
        switch fact {
        case .delivered(let item), .dropped(let item), .lost(let item, _): item.number == number
        default: false
        }
      }
    }?.number
  }

  /// A summary of a message's contents, without its type, sender or receiver.
  package func text(of item: InFlightMessage) -> String { Explainer(cluster).text(of: item.message) }
}
