import Raft
import RaftSimulation

/// Finds the messages whose delay number does not count from their own request.
///
/// If flow control holds an entry back, the acknowledgement of an earlier entry releases it. The simulator then goes on counting the delays
/// of the earlier request, which says nothing about the new one. A retry likewise counts from the timer or message that set it off.
struct DelayChains {
  /// The events that delivered an acknowledgement.
  private var acknowledgements: Set<Int> = []
  /// The events that delivered a message with an inherited number, which they pass on.
  private var inheriting: Set<Int> = []
  /// The events that delivered a message of a retry.
  private var retrying: Set<Int> = []
  private let requests: RequestHistory

  init(_ history: MessageHistory, requests: RequestHistory) {
    self.requests = requests
    for ended in history.messages where ended.wasReceived {
      let item = ended.item
      let event = ended.event
      if belongsToRetry(item) { retrying.insert(event) }
      if isInherited(by: item) { inheriting.insert(event) }
      if item.message.kind == .appendResponse && !item.message.reject { acknowledgements.insert(event) }
    }
  }

  func isInherited(by item: InFlightMessage) -> Bool {
    if inheriting.contains(item.sentByEvent) { return true }
    guard item.message.kind == .append, let request = item.request, acknowledgements.contains(item.sentByEvent) else { return false }
    let carried = item.message.entries.compactMap { ApplicationCommand(decoding: $0.data)?.request }
    return !carried.isEmpty && !carried.contains(request)
  }

  func belongsToRetry(_ item: InFlightMessage) -> Bool {
    if retrying.contains(item.sentByEvent) { return true }
    guard item.message.kind == .fastProposal || item.message.kind == .propose else { return false }
    guard let carried = item.message.entries.first.flatMap({ ApplicationCommand.request(in: $0.data) }) else { return false }
    return carried != item.request && requests.hasRecentlyRetried(carried, through: item.sentByEvent)
  }
}
