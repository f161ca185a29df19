/// A parsed TOML value, with the number of the line that defines it.
package struct TOMLValue: Hashable, Sendable {
  package enum Content: Hashable, Sendable {
    case string(String)
    case integer(Int64)
    case float(Double)
    case boolean(Bool)
    /// A date, a time or both, as written.
    case date(String)
    case array([TOMLValue])
    case table([String: TOMLValue])
  }

  /// How a value was defined, which decides whether a later line may extend it.
  enum Origin: Hashable, Sendable {
    /// The value was written after an equals sign, so later lines cannot extend it.
    case literal
    /// The table was created implicitly as a parent in a header, such as `a` in `[a.b]`.
    case implicit
    /// The value was defined by its own `[table]` or `[[list]]` header.
    case header
    /// The table was created as a parent in a dotted key, such as `a` in `a.b = 1`.
    case dottedKey
  }

  package var content: Content
  package var line: Int
  var origin: Origin = .literal

  /// The name of the value's type for use in error messages, such as `a string`.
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
  /// Walks down `path` from this table, creating any missing tables, and calls `body` with the table at the end of the path.
  ///
  /// - Parameter origin: `.implicit` if the path comes from a table header, or `.dottedKey` if it comes from a dotted key.
  mutating func withTable(
    at path: ArraySlice<String>, as origin: Origin, line: Int, _ body: (inout TOMLValue) throws(TOMLError) -> Void
  ) throws(TOMLError) {
    // A path that leads through a `[[list]]` refers to the list's last table.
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

  /// Handles a table header: `[key]` defines a table, and `[[key]]` appends a table to a list.
  mutating func defineTable(at key: [String], isList: Bool, line: Int) throws(TOMLError) {
    let name: String = key[key.count - 1]
    let empty = TOMLValue(content: .table([:]), line: line, origin: .header)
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

  /// Calls `body` with this table's members. They are moved out of the enum for the duration, because copy-on-write would otherwise copy
  /// them on every insertion.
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
