import Raft
import RaftSimulation

/// Finds the messages whose delay number belongs to an earlier request.
///
/// If flow control holds an entry back, the acknowledgement of an earlier entry releases it. The simulator then goes on counting the delays
/// of the earlier request, which says nothing about the new one.
struct DelayChains {
  /// The events that delivered an acknowledgement.
  private var acknowledgements: Set<Int> = []
  /// The events that delivered a message with an inherited number, which they pass on.
  private var inheriting: Set<Int> = []

  init(_ history: MessageHistory) {
    for ended in history.messages where ended.wasReceived {
      if isInherited(by: ended.item) { inheriting.insert(ended.event) }
      if ended.item.message.kind == .appendResponse && !ended.item.message.reject { acknowledgements.insert(ended.event) }
    }
  }

  func isInherited(by item: InFlightMessage) -> Bool {
    if inheriting.contains(item.sentByEvent) { return true }
    guard item.message.kind == .append, let request = item.request, acknowledgements.contains(item.sentByEvent) else { return false }
    let carried = item.message.entries.compactMap { ApplicationCommand(decoding: $0.data)?.request }
    return !carried.isEmpty && !carried.contains(request)
  }
}
