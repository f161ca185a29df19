import TextFormats

/// A TOML value with its location in a file. Its accessors throw errors that name the file, the line and the key.
package struct TOMLField: Hashable, Sendable {
  package let file: String
  package let path: [String]
  package let value: TOMLValue

  /// Parses a file and returns its root table.
  package static func root(of text: String, file: String) throws(UserFileError) -> TOMLField {
    do throws(TOMLError) { return TOMLField(file: file, path: [], value: try TOMLParser.parse(text)) } catch {
      throw UserFileError(file: file, line: error.line, problem: "invalid TOML: \(error.problem)")
    }
  }

  /// The value's full dotted key, such as `keys.quit`.
  package var name: String { path.joined(separator: ".") }

  package func error(_ problem: String) -> UserFileError { UserFileError(file: file, line: value.line, problem: problem) }

  package func wrongType(expected: String) -> UserFileError { error("\(name) is \(value.typeName); expected \(expected)") }

  /// The members of a table, in file order.
  package func members() throws(UserFileError) -> [(key: String, field: TOMLField)] {
    guard case .table(let members) = value.content else { throw wrongType(expected: "a table") }
    return members.sorted { ($0.value.line, $0.key) < ($1.value.line, $1.key) }.map {
      ($0.key, TOMLField(file: file, path: path + [$0.key], value: $0.value))
    }
  }

  /// Returns the members of a table, keyed by their canonical spelling in `keys`. Throws for any other key.
  ///
  /// - Parameter noun: The word for a key in error messages, such as `role`.
  package func members(among keys: [String], noun: String = "key") throws(UserFileError) -> [String: TOMLField] {
    var fields: [String: TOMLField] = [:]
    for (typed, field) in try members() {
      guard let key: String = Keyword.match(typed, in: keys) else {
        let hint: String = Keyword.hint(for: typed, in: keys, otherwise: keys.count > 10 ? "themes/dark.toml lists them all" : nil)
        throw field.error("unknown \(noun) \(SourceText.excerpt(typed))\(path.isEmpty ? "" : " in \(name)"); \(hint)")
      }
      if fields.updateValue(field, forKey: key) != nil { throw field.error("\(key) is given twice") }
    }
    return fields
  }

  package func string() throws(UserFileError) -> String {
    guard case .string(let text) = value.content else { throw wrongType(expected: "a string") }
    return text
  }

  /// Returns the element of `words` that this string matches, ignoring case. Throws if there is none.
  package func word(among words: [String]) throws(UserFileError) -> String {
    guard case .string(let text) = value.content else { throw wrongType(expected: "one of \(words.joined(separator: ", "))") }
    guard let word: String = Keyword.match(text, in: words) else {
      throw error("\(name) is \(SourceText.excerpt(text)); \(Keyword.hint(for: text, in: words))")
    }
    return word
  }

  package func boolean() throws(UserFileError) -> Bool {
    guard case .boolean(let flag) = value.content else { throw wrongType(expected: "true or false") }
    return flag
  }

  package func integer(in range: ClosedRange<Int>) throws(UserFileError) -> Int {
    let expected: String = "an integer from \(range.lowerBound)" + (range.upperBound == .max ? " up" : " to \(range.upperBound)")
    guard case .integer(let number) = value.content else { throw wrongType(expected: expected) }
    guard let value = Int(exactly: number), range.contains(value) else { throw error("\(name) is \(number); expected \(expected)") }
    return value
  }

  /// The elements of a list. A single string counts as a list of one.
  package func elements(expected: String) throws(UserFileError) -> [TOMLField] {
    switch value.content {
    case .array(let values): values.map { TOMLField(file: file, path: path, value: $0) }
    case .string: [self]
    default: throw wrongType(expected: expected)
    }
  }
}
