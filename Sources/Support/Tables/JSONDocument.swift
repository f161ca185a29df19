import TextFormats

/// Builds the tree of a file in JSON, which may be in a code fence or have one value on each line.
package struct JSONDocument {
  package struct Problem: Error {
    package let line: Int
    package let cause: String
  }

  private let scanner: JSONScanner
  private let lineEnds: [Int]

  /// Returns nil if the text does not start as JSON does. Several values become an array.
  package static func root(in lines: [String]) throws(Problem) -> JSONNode? {
    let text: String = lines.map { $0.hasPrefix("```") ? "" : $0 }.joined(separator: "\n")
    // JSON that was copied from a web page may be indented with no-break spaces.
    let scalars: [Unicode.Scalar] = text.unicodeScalars.map { SourceText.isSpace($0) && $0 != "\n" ? " " : $0 }
    let result: Result<JSONNode?, Problem> = Array(SourceText.string(scalars[...]).utf8).withUnsafeBytes { bytes in
      let lineEnds: [Int] = bytes.indices.filter { bytes[$0] == UInt8(ascii: "\n") }
      return JSONDocument(scanner: JSONScanner(bytes: bytes, dialect: .document), lineEnds: lineEnds).root
    }
    return try result.get()
  }

  private var root: Result<JSONNode?, Problem> {
    var position: Int = scanner.skippingSpace(0)
    guard startsDocument(at: position) else { return .success(nil) }
    var values: [JSONNode] = []
    while position < scanner.bytes.count {
      do throws(JSONScanner.Problem) { values.append(node(try scanner.value(at: &position))) } catch {
        return .failure(Problem(line: line(at: error.position), cause: "not valid JSON; expected \(error.expected)"))
      }
      position = scanner.skippingSpace(position)
      if scanner[position] == UInt8(ascii: ",") { position = scanner.skippingSpace(position + 1) }
    }
    return .success(values.count == 1 ? values[0] : JSONNode(kind: .array, line: 1, children: values))
  }

  /// A bracket may also start a title, a link or a log's timestamp.
  private func startsDocument(at start: Int) -> Bool {
    let next: UInt8 = scanner[scanner.skippingSpace(start + 1)]
    if scanner[start] == UInt8(ascii: "{") { return "\"'".utf8.contains(next) }
    return scanner[start] == UInt8(ascii: "[") && "{[\"'".utf8.contains(next)
  }

  private func node(_ span: JSONSpan, key: JSONSpan? = nil) -> JSONNode {
    let name: String = key.map { text(of: $0) } ?? ""
    guard span.kind == .array || span.kind == .object else {
      return JSONNode(kind: .scalar, key: name, line: line(at: span.start), text: text(of: span))
    }
    let children: [JSONNode] = scanner.children(of: span).map { node($0.value, key: $0.key) }
    return JSONNode(kind: span.kind == .array ? .array : .object, key: name, line: line(at: span.start), children: children)
  }

  private func text(of scalar: JSONSpan) -> String {
    switch scalar.kind {
    case .null: ""
    case .string: scanner.string(scalar)
    default: String(decoding: scanner.slice(scalar.start, scalar.end), as: UTF8.self)
    }
  }

  private func line(at position: Int) -> Int { lineEnds.partitionPoint { $0 >= position } + 1 }
}
