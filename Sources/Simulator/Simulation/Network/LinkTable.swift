import Raft

/// Stores one value for each link between nodes. Clusters are small, so a dense matrix is the cheapest representation.
package struct LinkTable<Value: Hashable & Sendable>: Hashable, Sendable {
  /// The matrix dimension: the highest simulated node ID plus one.
  static var side: Int { ClusterSettings.nodeCountMax + 1 }

  /// The matrix in row-major order. No node has ID 0, so the first element always holds the initial value.
  private var values: [Value]
  /// The values for links whose node IDs are too high for the matrix, which can happen with nodes from recordings. A link that has the
  /// initial value is not stored.
  private var others: [Link: Value] = [:]

  package init(repeating value: Value) {
    values = Array(repeating: value, count: Self.side * Self.side)
  }

  package subscript(link: Link) -> Value {
    get {
      guard let position: Int = Self.position(of: link) else { return others[link, default: values[0]] }
      return values[position]
    }
    set {
      if let position: Int = Self.position(of: link) {
        values[position] = newValue
      } else if newValue == values[0] {
        others.removeValue(forKey: link)
      } else {
        others.updateValue(newValue, forKey: link)
      }
    }
  }

  private static func position(of link: Link) -> Int? {
    link.from.value < side && link.to.value < side ? Int(link.from) * side + Int(link.to) : nil
  }

  /// The links whose value is not the initial one, sorted.
  var changedLinks: [Link] {
    let dense: [Int] = values.indices.filter { values[$0] != values[0] }
    return (dense.map { Link(from: NodeID($0 / Self.side), to: NodeID($0 % Self.side)) } + others.keys).sorted()
  }
}

extension LinkTable {
  /// Encodes only the links whose value differs from `usual`.
  func encode(omitting usual: Value, into encoder: inout StateEncoder, number: (Value) -> UInt64) {
    for position in values.indices where values[position] != usual {
      encoder.encode(position)
      encoder.encode(number(values[position]))
    }
    for link in others.keys.sorted() {
      for value in [link.from.value, link.to.value, number(self[link])] { encoder.encode(value) }
    }
    encoder.encode(-1)
  }
}
