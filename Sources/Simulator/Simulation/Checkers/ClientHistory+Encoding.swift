import HistoryChecker
import Raft

extension ClientHistory: StateEncodable {
  /// Encodes the history. Two histories have the same encoding if they have the same operations in the same real-time order, even if their
  /// event numbers differ.
  package func encode(into encoder: inout StateEncoder) {
    let moments = Set(operations.map { $0.invoked } + operations.compactMap { $0.answered }).sorted()
    let places = Dictionary(uniqueKeysWithValues: moments.enumerated().map { ($1, $0) })
    let waiting = Set(waiting.map { $0.position })
    for (position, operation) in operations.enumerated() {
      encoder.encode(operation.key)
      switch operation.action {
      case .write(let value):
        encoder.encode(true)
        encoder.encode(value)
      case .read(let value):
        encoder.encode(false)
        encoder.encode(value != nil)
        encoder.encode(value ?? "")
      }
      encoder.encode(places[operation.invoked]!)
      encoder.encode(operation.answered.map { places[$0]! } ?? -1)
      encoder.encode(waiting.contains(position))
    }
  }
}
