import TextFormats

/// A value in a full trace, limited to what both JSON and TLA+ can represent.
package enum StateTraceValue: Hashable, Sendable {
  /// A non-negative integer.
  case number(UInt64)
  /// A string of letters, digits and dots.
  case word(String)
  /// A Boolean.
  case truth(Bool)
  /// An ordered list.
  case list([StateTraceValue])
  /// A record with at least one field.
  case record([Field])

  /// A named field of a record.
  package struct Field: Hashable, Sendable {
    var name: String
    var value: StateTraceValue
  }

  /// Creates a record, omitting the fields that are nil.
  init(_ fields: KeyValuePairs<String, StateTraceValue?>) {
    self = .record(fields.compactMap { name, value in value.map { Field(name: name, value: $0) } })
  }

  /// Returns the named field, or nil if it is missing or this is not a record.
  package subscript(name: String) -> StateTraceValue? {
    guard case .record(let fields) = self else { return nil }
    return fields.first { $0.name == name }?.value
  }

  /// The value as single-line JSON.
  package var json: String {
    switch self {
    case .number(let number): "\(number)"
    case .word(let word): JSONText.string(word)
    case .truth(let truth): "\(truth)"
    case .list(let values): JSONText.array(values.map { $0.json })
    case .record(let fields): JSONText.object(fields.map { ($0.name, $0.value.json) })
    }
  }
}

extension StateTraceValue: Decodable {
  /// The maximum nesting depth, well above what a valid trace needs.
  private static let depthMax = 12
  /// The highest log index accepted. The model checker allocates space for every index.
  package static let indexMax: Int32 = 10_000

  /// Decodes a value. It will be embedded in TLA+ source, so anything that could inject code is rejected.
  package init(from decoder: any Decoder) throws {
    let one = try decoder.singleValueContainer()
    func refusal(_ expected: String) -> DecodingError { .dataCorruptedError(in: one, debugDescription: expected) }
    if decoder.codingPath.count > Self.depthMax { throw refusal("values at most \(Self.depthMax) deep") }
    if let number = try? one.decode(Int32.self), number >= 0 {
      if decoder.codingPath.last?.stringValue == "index" && number > Self.indexMax { throw refusal("a lower index") }
      self = .number(UInt64(number))
    } else if let word = try? one.decode(String.self) {
      guard word.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || $0 == ".") }) else { throw refusal("letters, digits and dots") }
      self = .word(word)
    } else if let truth = try? one.decode(Bool.self) {
      self = .truth(truth)
    } else if (try? decoder.unkeyedContainer()) != nil {
      self = .list(try one.decode([StateTraceValue].self))
    } else {
      let fields = try one.decode([String: StateTraceValue].self).sorted { $0.key < $1.key }
      let areNamed = fields.allSatisfy { $0.key.first?.isLowercase == true && $0.key.allSatisfy { $0.isASCII && $0.isLetter } }
      guard areNamed, !fields.isEmpty else { throw refusal("fields whose names are letters") }
      self = .record(fields.map(Field.init))
    }
  }
}
