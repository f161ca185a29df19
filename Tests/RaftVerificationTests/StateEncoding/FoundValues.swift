import Raft

/// Values of all types that states are made of, found by reflection in states that runs have led to.
struct FoundValues {
  /// A value, and a text that tells it from others.
  struct Found {
    var value: Any
    var text: String

    init(_ value: Any) {
      self.value = value
      text = ""
      // Whole clusters would take long to write out.
      if let state = value as? any StateEncodable { text = "\(state.fingerprint())" } else { dump(value, to: &text) }
    }
  }

  /// So many different values of each type are kept.
  private static let countMax = 32

  private(set) var byType: [ObjectIdentifier: [Found]] = [:]
  /// Lists and optionals of found values, empty and with one: many are empty whenever an event has ended.
  private var wrapped: [ObjectIdentifier: [Any]] = [:]
  /// Fields that are not looked into, by type and name.
  private let skipped: Set<String>

  init(skipping skipped: some Sequence<String>) { self.skipped = Set(skipped) }

  /// Goes through a value and all that it holds.
  mutating func search(_ value: Any) {
    let type = type(of: value)
    let known = byType[ObjectIdentifier(type)] ?? []
    if known.count < Self.countMax {
      let found = Found(value)
      if !known.contains(where: { $0.text == found.text }) {
        byType[ObjectIdentifier(type), default: []].append(found)
        for other in Self.wrapped(value) { wrapped[ObjectIdentifier(Swift.type(of: other)), default: []].append(other) }
      }
    }
    let name = typeName(type)
    for child in Mirror(reflecting: value).children where !skipped.contains("\(name).\(fieldName(child.label ?? ""))") {
      search(child.value)
    }
  }

  private static func wrapped(_ value: Any) -> [Any] {
    func wrap<Value>(_ value: Value) -> [Any] { [[value], [Value](), Value?.some(value) as Any, Value?.none as Any] }
    return _openExistential(value, do: wrap)
  }

  func values(of type: Any.Type) -> [Any] {
    let found = byType[ObjectIdentifier(type)] ?? []
    return found.map(\.value) + (wrapped[ObjectIdentifier(type)] ?? [])
  }
}
