import Raft

/// Sample values of every type that occurs in a state, collected by reflection from the states of real runs.
struct FoundValues {
  /// A value and a string used to deduplicate it.
  struct Found {
    var value: Any
    var text: String

    init(_ value: Any) {
      self.value = value
      text = ""
      // Prefer the fingerprint, because dumping a whole cluster is slow.
      if let state = value as? any StateEncodable { text = "\(state.fingerprint())" } else { dump(value, to: &text) }
    }
  }

  /// The maximum number of distinct values kept per type.
  private static let countMax = 32

  private(set) var byType: [ObjectIdentifier: [Found]] = [:]
  /// Extra samples for array and optional types: an empty value, and a single-element value for each collected sample. Many fields of these
  /// types are always empty between events, so a run alone provides no samples for those fields.
  private var wrapped: [ObjectIdentifier: [Any]] = [:]
  /// The fields to skip, by type and field name.
  private let skipped: Set<String>
  /// A cache, because `typeName` is slow.
  private var typeNames: [ObjectIdentifier: String] = [:]

  init(skipping skipped: some Sequence<String>) { self.skipped = Set(skipped) }

  /// Recursively collects a value and everything that it contains.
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
    let name = typeNames[ObjectIdentifier(type)] ?? typeName(type)
    typeNames[ObjectIdentifier(type)] = name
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
