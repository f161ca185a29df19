import TextFormats

/// Recovers a program's output from the JSON records of `go test -json` and of Docker's log files. Both split a long line into several
/// records.
struct OutputRecords: Sendable {
  typealias Line = (bytes: [UInt8], number: Int)

  /// The line that has begun but not ended, with the number of its first record.
  private(set) var pending: Line?
  /// The test that the previous record belonged to, once tests run in parallel.
  private var test: [UInt8]?

  /// Returns the lines that the record completes, or nil if the object is not such a record.
  mutating func lines(in fields: Fields, number: Int) -> [Line]? {
    guard fields.error == nil, fields[.event] == nil, fields[.action] != nil || (fields[.stream] != nil && fields[.log]?.kind == .string)
    else { return nil }
    if test == nil, let action = fields[.action], fields.scanner.text(action).elementsEqual("cont".utf8) { test = [] }
    guard let output = fields[.output] ?? fields[.log], output.kind == .string else { return fields[.package] == nil ? nil : [] }
    var lines: [Line] = []
    // The records name the test, where the plain output of `go test` would have had this line.
    if test != nil, pending == nil, let name = fields[.test].map(fields.scanner.text), name != test {
      lines.append(("=== NAME  ".utf8 + name, number))
      test = name
    }
    var line: Line = pending ?? ([], number)
    pending = nil
    for byte in fields.scanner.text(output) where byte != 0x0D {
      if byte == 0x0A {
        lines.append(line)
        line = ([], number)
      } else if line.bytes.count <= TraceLimits.lineBytes {
        line.bytes.append(byte)
      }
    }
    if !line.bytes.isEmpty { pending = line }
    return lines
  }
}
