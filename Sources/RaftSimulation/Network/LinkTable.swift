import Raft

/// A value per link. Clusters are small, so a dense matrix is the cheapest representation.
package struct LinkTable<Value: Hashable & Sendable>: Hashable, Sendable {
  /// The matrix dimension: the highest possible node ID plus one.
  static var side: Int { ClusterSettings.nodeCountMax + 1 }

  private var values: [Value]

  package init(repeating value: Value) {
    values = Array(repeating: value, count: Self.side * Self.side)
  }

  package subscript(link: Link) -> Value {
    get { values[Int(link.from) * Self.side + Int(link.to)] }
    set { values[Int(link.from) * Self.side + Int(link.to)] = newValue }
  }
}

extension LinkTable {
  /// Encodes only the links whose value differs from `usual`.
  func encode(butFor usual: Value, into encoder: inout StateEncoder, number: (Value) -> UInt64) {
    for position in values.indices where values[position] != usual {
      encoder.encode(position)
      encoder.encode(number(values[position]))
    }
    encoder.encode(-1)
  }
}
