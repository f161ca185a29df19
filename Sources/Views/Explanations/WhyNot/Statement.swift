import Raft
import Simulation

/// One claim of an explanation, in the form that `why --json` exports.
package struct Statement: Hashable, Sendable {
  package enum Value: Hashable, Sendable {
    case number(UInt64)
    case numbers([UInt64])
    case flag(Bool)
    case text(String)
  }

  package var kind: String
  package var fields: [String: Value] = [:]
  package var text: String = ""

  /// Creates a statement without text. Only a claim's simple values become fields, and those that are nil are left out.
  init(_ kind: String, _ fields: KeyValuePairs<String, Value?> = [:]) {
    self.kind = kind
    for (name, value) in fields { self.fields[name] = value }
  }

  func adding(_ name: String, _ value: Value) -> Statement {
    var statement: Statement = self
    statement.fields[name] = value
    return statement
  }

  func adding(_ count: QuorumCount) -> Statement {
    adding("nodes", .nodes(count.agreeing)).adding("needed", .count(count.incoming.needed))
  }

  func saying(_ text: String) -> Statement {
    var statement: Statement = self
    statement.text = text
    return statement
  }
}

extension Statement.Value {
  static func node(_ node: NodeID) -> Self { .number(node.value) }
  static func nodes(_ nodes: [NodeID]) -> Self { .numbers(nodes.map { $0.value }) }
  static func term(_ term: Term) -> Self { .number(term.value) }
  static func count(_ count: Int) -> Self { .number(UInt64(clamping: count)) }
  static func value(_ value: EntryValue) -> Self { .text(value.tag) }
  static func message(_ item: InFlightMessage) -> Self { .count(item.number) }
}

extension Statement.Value? {
  /// A list of compound values has a field only if it is empty.
  static func emptyList(_ list: some Collection) -> Self { list.isEmpty ? .numbers([]) : nil }
}
