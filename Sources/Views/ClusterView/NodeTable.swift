import Raft

/// The state of every node after one event: a row for each field, and a column for each node.
package struct NodeTable: Sendable {
  package struct Field: Sendable {
    package let name: String
    package let isOnDisk: Bool
    fileprivate let values: [NodeID: String]

    package init(_ name: String, isOnDisk: Bool, nodes: [NodeID], value: (NodeID) -> String) {
      self.name = name
      self.isOnDisk = isOnDisk
      var values: [NodeID: String] = [:]
      for node in nodes { values[node] = value(node) }
      self.values = values
    }
  }

  /// A node's field before and after a step. An empty text means that the node has no such field.
  package struct Cell: Sendable {
    package let old: String
    package let new: String

    package var isChanged: Bool { old != new }
    package var isEmpty: Bool { old.isEmpty && new.isEmpty }
  }

  package struct Row: Sendable {
    package let name: String
    package let isOnDisk: Bool
    /// One for each node.
    package let cells: [Cell]

    package var isEmpty: Bool { cells.allSatisfy { $0.isEmpty } }
  }

  package let nodes: [NodeID]
  private let fields: [Field]

  package init(nodes: [NodeID] = [], fields: [Field] = []) {
    self.nodes = nodes
    self.fields = fields
  }

  /// Pairs each value with the one in an earlier table.
  package func rows(since earlier: NodeTable) -> [Row] {
    fields.map { field in
      let oldValues = earlier.fields.first { $0.name == field.name }?.values ?? [:]
      let cells = nodes.map { Cell(old: oldValues[$0] ?? "", new: field.values[$0] ?? "") }
      return Row(name: field.name, isOnDisk: field.isOnDisk, cells: cells)
    }
  }
}
