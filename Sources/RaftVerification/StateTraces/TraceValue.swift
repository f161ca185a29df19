import TextFormats

/// A line of a full trace, or a part of one: what JSON and TLA+ can both say.
public enum TraceValue: Hashable, Sendable {
  /// A number that is not negative.
  case number(UInt64)
  /// A name, of letters, digits and dots.
  case word(String)
  /// True or false.
  case truth(Bool)
  /// Values in an order.
  case list([TraceValue])
  /// Values under names, at least one.
  case record([Field])

  /// A value under a name.
  public struct Field: Hashable, Sendable {
    var name: String
    var value: TraceValue
  }

  /// A record of the fields that have a value.
  init(_ fields: KeyValuePairs<String, TraceValue?>) {
    self = .record(fields.compactMap { name, value in value.map { Field(name: name, value: $0) } })
  }

  /// A field of a record.
  public subscript(name: String) -> TraceValue? {
    guard case .record(let fields) = self else { return nil }
    return fields.first { $0.name == name }?.value
  }

  /// The value in JSON, on one line.
  public var json: String {
    switch self {
    case .number(let number): "\(number)"
    case .word(let word): JSONText.string(word)
    case .truth(let truth): "\(truth)"
    case .list(let values): JSONText.array(values.map(\.json))
    case .record(let fields): JSONText.object(fields.map { ($0.name, $0.value.json) })
    }
  }
}

extension TraceValue: Decodable {
  /// How deep the values of a trace lie in each other, with room to spare.
  private static let depthMax = 12
  /// The highest index that is read. The model checker keeps a slot for each.
  public static let indexMax: Int32 = 10_000

  /// Reads a value. It becomes part of a program for the model checker, so nothing is taken that could mean something there.
  public init(from decoder: any Decoder) throws {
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
      self = .list(try one.decode([TraceValue].self))
    } else {
      let fields = try one.decode([String: TraceValue].self).sorted { $0.key < $1.key }
      let areNamed = fields.allSatisfy { $0.key.first?.isLowercase == true && $0.key.allSatisfy { $0.isASCII && $0.isLetter } }
      guard areNamed, !fields.isEmpty else { throw refusal("fields whose names are letters") }
      self = .record(fields.map(Field.init))
    }
  }
}
