import RaftSession
import TextFormats

/// A file that a teacher grades: a saved hand-in or several, any text with tokens, a class's table, or a scenario.
package struct HandInFile {
  package static let expected: String = "a share token, a file that holds one, or a scenario file"
  /// The characters that Windows-1252 has at 0x80 to 0x9F. Elsewhere it agrees with Unicode.
  private static let windowsScalars: [Unicode.Scalar] = Array("€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ".unicodeScalars)
  private static let zipSignature: [UInt8] = [0x50, 0x4B, 0x03, 0x04]

  private let name: String
  private let bytes: [UInt8]

  package init(name: String, bytes: [UInt8]) {
    self.name = name
    self.bytes = bytes
  }

  /// Whether the name or the contents show that the file is meant for grading.
  package var isRecognizable: Bool {
    if bytes.count > InputLimits.fileBytes { return false }
    let text = (try? SourceText.decode(bytes)) ?? String(decoding: bytes, as: UTF8.self)
    return isNamedAsTable || TokenSearch.hasToken(text) || text.contains(text: HandIn.signature)
  }

  private var isNamedAsTable: Bool { [".csv", ".tsv", ".tab"].contains { Keyword.folded(name).hasSuffix($0) } }

  /// At least one hand-in, so that every file gets a result.
  package var handIns: [HandIn] {
    if bytes.starts(with: Self.zipSignature) { return unreadable("not a text file; unpack an archive, and save a spreadsheet as CSV") }
    if bytes.count > InputLimits.fileBytes {
      return unreadable("is larger than \(InputLimits.fileBytes >> 20) MiB; expected \(Self.expected)")
    }
    do throws(SourceText.DecodingError) { return handIns(in: try SourceText.decode(bytes)) } catch {
      if error.line != nil { return legacyHandIns }
      // A stray zero byte in one cell must not cost the whole class its marks.
      if let text = String(validating: bytes.filter { $0 != 0 }, as: UTF8.self), TokenSearch.hasToken(text) { return handIns(in: text) }
      return unreadable("\(error.problem); expected \(Self.expected)")
    }
  }

  /// Excel saves CSV in a legacy encoding by default. Tokens are ASCII, so a wrong guess can only misspell a name.
  private var legacyHandIns: [HandIn] {
    let scalars = bytes.map { (0x80..<0xA0).contains($0) ? Self.windowsScalars[Int($0 - 0x80)] : Unicode.Scalar($0) }
    return handIns(in: SourceText.string(scalars[...])).map { original in
      if case .scenario? = original.attempts.first { return unreadable("not valid UTF-8; save the file as UTF-8")[0] }
      var handIn = original
      if handIn.student?.unicodeScalars.allSatisfy({ $0.isASCII }) == false {
        handIn.warnings.append("the name was read as Windows-1252; if it looks wrong, save the file as UTF-8")
      }
      return handIn
    }
  }

  private func handIns(in text: String) -> [HandIn] {
    do throws(ScenarioError) {
      let scenario = try Scenario.parse(text, file: name)
      if !scenario.steps.isEmpty || scenario.settingsLine != nil { return [HandIn(file: name, attempt: .scenario(scenario))] }
    } catch {
      if !isRecognizable && ShareToken.find(in: text) == nil { return unreadable("line \(error.line): \(error.problem)") }
    }
    let lines = SourceText.lines(of: text)
    if let table = ClassTable(lines: lines, isExpected: isNamedAsTable) { return table.handIns(file: name) }
    let laterStarts = HandIn.laterStarts(in: lines)
    return zip([0] + laterStarts, laterStarts + [lines.count]).map { start, end in
      var handIn = HandIn(file: name, text: lines[start..<end].joined(separator: "\n"))
      if !laterStarts.isEmpty { handIn.line = start + 1 }
      return handIn
    }
  }

  private func unreadable(_ reason: String) -> [HandIn] { [HandIn(file: name, attempt: .unreadable(reason))] }
}
