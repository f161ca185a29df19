import Raft
import RaftSimulation

/// One claim of an explanation, in the form that `why --json` exports.
public struct Statement: Hashable, Sendable {
  public enum Value: Hashable, Sendable {
    case number(UInt64)
    case numbers([UInt64])
    case flag(Bool)
    case text(String)
  }

  public var kind: String
  public var fields: [String: Value] = [:]
  public var text: String

  /// Creates a statement by reflecting on an enum value. The case name becomes `kind`, and its simple associated values become `fields`.
  /// Compound values appear only in `text`.
  init(reflecting claim: Any, text: String) {
    let payload: Mirror.Child? = Mirror(reflecting: claim).children.first
    (kind, self.text) = (payload?.label ?? "\(claim)", text)
    guard let payload else { return }
    let tuple: Mirror = Mirror(reflecting: payload.value)
    for (label, value) in tuple.displayStyle == .tuple ? Array(tuple.children) : [(nil, payload.value)] {
      // Stores the value under its label. If the value has no label, stores it under `name` (the default field name for its type), unless
      // that field is already set.
      func add(_ value: Value, or name: String) {
        if let label, !label.hasPrefix(".") { fields[label] = value } else if fields[name] == nil { fields[name] = value }
      }
      switch value {
      case let node as NodeID: add(.number(node.value), or: "node")
      case let term as Term: add(.number(term.value), or: "term")
      case let number as UInt64: add(.number(number), or: "index")
      case let number as Int: add(.number(UInt64(clamping: number)), or: "count")
      case let flag as Bool: add(.flag(flag), or: "isOn")
      case let nodes as [NodeID]: add(.numbers(nodes.map { $0.value }), or: "nodes")
      case let value as EntryValue: add(.text(value.tag), or: "value")
      case let item as InFlightMessage: add(.number(UInt64(item.number)), or: "message")
      case let fault as Fault: fields["fix"] = .text(commands(fault.fix))
      case let count as Quorum.Count:
        (fields["nodes"], fields["needed"]) = (.numbers(count.counted.map { $0.value }), .number(UInt64(count.needed)))
      case let wait as WhyNot.Wait: fields["ticks"] = .number(UInt64(wait.ticks))
      default: continue
      }
    }
  }
}
