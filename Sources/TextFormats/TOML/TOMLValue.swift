/// A parsed TOML value with the line that defines it.
package struct TOMLValue: Hashable, Sendable {
  package enum Content: Hashable, Sendable {
    case string(String)
    case integer(Int)
    case float(Double)
    case boolean(Bool)
    /// A date, a time or both, as written.
    case date(String)
    case array([TOMLValue])
    case table([String: TOMLValue])
  }

  /// How a value was defined, which decides whether a later line may extend it.
  enum Origin: Hashable, Sendable {
    /// Written after an equals sign. It can't be extended later.
    case literal
    /// A parent in a header, such as `a` in `[a.b]`.
    case implicit
    /// A `[table]` or a `[[list]]`.
    case header
    /// A parent in a dotted key.
    case dottedKey
  }

  package var content: Content
  package var line: Int
  var origin: Origin = .literal

  /// The type as an error message names it.
  package var typeName: String {
    switch content {
    case .string: "a string"
    case .integer: "an integer"
    case .float: "a decimal number"
    case .boolean: "a boolean"
    case .date: "a date or time"
    case .array: "a list"
    case .table: "a table"
    }
  }
}

package struct TOMLError: Error, Hashable, Sendable {
  package let line: Int
  package let problem: String
}

extension TOMLValue {
  /// Walks down `path` in this table, creating missing tables, and calls `body` on the last one.
  ///
  /// - Parameter origin: `.implicit` for the path of a header, `.dottedKey` for that of a key.
  mutating func withTable(
    at path: ArraySlice<String>, as origin: Origin, line: Int, _ body: (inout TOMLValue) throws(TOMLError) -> Void
  ) throws(TOMLError) {
    // A header continues the last table of a `[[list]]`.
    if case .array(var list) = content {
      content = .boolean(false)
      try list[list.count - 1].withTable(at: path, as: origin, line: line, body)
      content = .array(list)
      return
    }
    guard let name: String = path.first else { return try body(&self) }
    try withMembers { (members) throws(TOMLError) in
      var child: TOMLValue = members.removeValue(forKey: name) ?? TOMLValue(content: .table([:]), line: line, origin: origin)
      if child.origin == .literal || origin == .dottedKey && child.origin == .header { throw .duplicate(name, line: line) }
      if origin == .dottedKey { child.origin = .dottedKey }
      try child.withTable(at: path.dropFirst(), as: origin, line: line, body)
      members[name] = child
    }
  }

  /// Adds `key = value` to this table.
  mutating func insert(_ value: TOMLValue, at key: [String]) throws(TOMLError) {
    let name: String = key[key.count - 1]
    try withTable(at: key.dropLast(), as: .dottedKey, line: value.line) { (parent) throws(TOMLError) in
      try parent.withMembers { (members) throws(TOMLError) in
        if members.updateValue(value, forKey: name) != nil { throw .duplicate(name, line: value.line) }
      }
    }
  }

  /// Defines `[key]`, or adds a table to `[[key]]`.
  mutating func defineTable(at key: [String], isList: Bool, line: Int) throws(TOMLError) {
    let name: String = key[key.count - 1]
    let empty: TOMLValue = TOMLValue(content: .table([:]), line: line, origin: .header)
    try withTable(at: key.dropLast(), as: .implicit, line: line) { (parent) throws(TOMLError) in
      try parent.withMembers { (members) throws(TOMLError) in
        guard var existing: TOMLValue = members.removeValue(forKey: name) else {
          members[name] = isList ? TOMLValue(content: .array([empty]), line: line, origin: .header) : empty
          return
        }
        if isList, existing.origin == .header, case .array(var list) = existing.content {
          existing.content = .boolean(false)
          list.append(empty)
          existing.content = .array(list)
        } else if !isList, existing.origin == .implicit {
          existing.origin = .header
        } else {
          throw .duplicate(name, line: line)
        }
        members[name] = existing
      }
    }
  }

  /// Moves the members out of the enum while `body` mutates them, as `withTable` does for lists. Otherwise copy-on-write would copy them on
  /// every insertion.
  private mutating func withMembers(_ body: (inout [String: TOMLValue]) throws(TOMLError) -> Void) throws(TOMLError) {
    guard case .table(var members) = content else { return }
    content = .boolean(false)
    try body(&members)
    content = .table(members)
  }
}

extension TOMLError {
  fileprivate static func duplicate(_ name: String, line: Int) -> TOMLError {
    TOMLError(line: line, problem: "\(SourceText.excerpt(name)) is already defined")
  }
}
