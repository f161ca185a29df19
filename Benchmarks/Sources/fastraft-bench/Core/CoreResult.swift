import Raft

/// The measurements for one parameter combination of the core benchmark.
struct CoreResult {
  var cell: CoreCell
  /// The number of entries that every node committed and applied.
  var entries: Int
  /// The total CPU time of all nodes.
  var nanoseconds: UInt64
  /// The number of heap allocations.
  var allocations: UInt64
  var messages: Int
  /// The CPU time of the same benchmark with `OwnStorage`. Like a user's storage, `OwnStorage` is defined outside the library's module.
  var ownStorageNanoseconds: UInt64
  /// The baseline: the CPU time needed to pass the same messages with no protocol logic. See `MessageFloor`.
  var floorNanoseconds: UInt64

  /// The column headings for ``line``.
  static let heading =
    "cell".padding(60) + "ns/entry  allocations/entry  messages/entry  floor ns/entry  x floor  own storage ns/entry  x memory"

  /// A table row with the costs per committed entry.
  var line: String {
    let count = Double(entries)
    return cell.name.padding(60) + format(Double(nanoseconds) / count, 8) + format(Double(allocations) / count, 19)
      + format(Double(messages) / count, 16) + format(Double(floorNanoseconds) / count, 16)
      + format(Double(nanoseconds) / Double(floorNanoseconds), 9) + format(Double(ownStorageNanoseconds) / count, 22)
      + format(Double(ownStorageNanoseconds) / Double(nanoseconds), 10, digits: 2)
  }
}

extension CoreCell {
  /// The number of runs per measurement. The minimum is reported, because noise can only make a run slower.
  private static let repetitions = 3

  /// Benchmarks this configuration. A warm-up run first records the messages for the `MessageFloor` baseline.
  func measure(scale: Int) throws -> CoreResult {
    let payloads = Array(repeating: [UInt8](repeating: 7, count: payloadBytes), count: batch)
    let entries = entries(scale: scale)
    var rehearsal = try CoreDriver<MemoryStorage>(nodes: nodes, isFast: isFast)
    try rehearsal.elect(recordsTraffic: true)
    try rehearsal.commit(entries: entries, cell: self, payloads: payloads)
    var result = CoreResult(
      cell: self, entries: entries, nanoseconds: .max, allocations: .max, messages: rehearsal.messageCount, ownStorageNanoseconds: .max,
      floorNanoseconds: .max)
    for _ in 0..<Self.repetitions {
      let memory = try cost(of: MemoryStorage.self, entries: entries, payloads: payloads)
      result.nanoseconds = min(result.nanoseconds, memory.nanoseconds)
      result.allocations = min(result.allocations, memory.allocations)
      // Interleave the variants so that background load affects them equally.
      let own = try cost(of: OwnStorage.self, entries: entries, payloads: payloads)
      result.ownStorageNanoseconds = min(result.ownStorageNanoseconds, own.nanoseconds)
      let floor = MessageFloor.nanoseconds(nodes: nodes, traffic: rehearsal.traffic ?? Traffic())
      result.floorNanoseconds = min(result.floorNanoseconds, floor)
    }
    return result
  }

  private func cost<Store: MeasuredStorage>(
    of storage: Store.Type, entries: Int, payloads: [[UInt8]]
  ) throws -> (nanoseconds: UInt64, allocations: UInt64) {
    var driver = try CoreDriver<Store>(nodes: nodes, isFast: isFast)
    try driver.elect()
    let meter = Meter()
    try driver.commit(entries: entries, cell: self, payloads: payloads)
    return (meter.nanoseconds, meter.allocations)
  }
}
