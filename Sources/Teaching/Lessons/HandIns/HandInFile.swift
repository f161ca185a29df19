import Runs
import Tables
import TextFormats

/// A file that a teacher grades: a saved hand-in or several, any text with tokens, a class's table, or a scenario.
package struct HandInFile {
  package static let expected: String = "a share token, a file that holds one, or a scenario file"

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
    if isNamedAsTable || TokenSearch.hasToken(text) || text.contains(text: HandIn.signature) { return true }
    return Mailbox.base64Header(in: SourceText.lines(of: text)) != nil
  }

  private var isNamedAsTable: Bool { [".csv", ".tsv", ".tab"].contains { Keyword.folded(name).hasSuffix($0) } }

  /// At least one hand-in, so that every file gets a result.
  package var handIns: [HandIn] {
    if let form = ForeignForm.name(ofBytes: bytes) {
      return unreadable("cannot read \(form); unpack an archive, and save a table as CSV with a Name column")
    }
    if bytes.count > InputLimits.fileBytes {
      return unreadable("is larger than \(InputLimits.fileBytes >> 20) MiB; expected \(Self.expected)")
    }
    do throws(SourceText.DecodingError) { return handIns(in: SourceText.withoutColours(try SourceText.decode(bytes))) } catch {
      return unreadable(error.line.map { "line \($0): \(error.problem)" } ?? "\(error.problem); expected \(Self.expected)")
    }
  }

  private func handIns(in text: String) -> [HandIn] {
    let lines = SourceText.lines(of: text)
    let messageStarts = Mailbox.messageStarts(in: lines)
    if messageStarts.count > 1 {
      let cause = "another message starts here, so this is a mailbox of \(messageStarts.count) messages"
      return unreadable("line \(messageStarts[1]): \(cause); save each student's message as a separate file")
    }
    guard let header = Mailbox.base64Header(in: lines) else { return handIns(in: text, lines: lines) }
    let advice = "open it in a mail program, and save its attachment or copy its text into a file"
    if TokenSearch.tokens(in: text).isEmpty { return unreadable("line \(header): this is a mail encoded in Base64; \(advice)") }
    var readable = handIns(in: text, lines: lines)
    readable[0].warnings.append("line \(header): a part of this mail is encoded and was not read; if a task is missing, \(advice)")
    return readable
  }

  private func handIns(in text: String, lines: [String]) -> [HandIn] {
    do throws(ScenarioError) {
      let scenario = try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles)
      if !scenario.steps.isEmpty || scenario.settingsLine != nil { return [HandIn(file: name, attempt: .scenario(scenario))] }
    } catch {
      if !isRecognizable && ShareToken.find(in: text) == nil { return unreadable("line \(error.line): \(error.problem)") }
    }
    do throws(JSONDocument.Problem) {
      if let document = try JSONDocument.root(in: lines) { return handIns(in: document) }
    } catch { return unreadable("line \(error.line): \(error.cause)") }
    if let table = ClassTable(lines: lines, isExpected: isNamedAsTable) { return table.handIns(file: name) }
    var handIns = joinedHandIns(in: lines)
    if let form = ForeignForm.name(ofLines: lines), handIns[0].attempts.count > 1 {
      handIns[0].warnings = ["\(form) is graded as one student; for several, use a CSV table with a Name column"]
    }
    return handIns
  }

  private func handIns(in document: JSONNode) -> [HandIn] {
    if let table = ClassTable(json: document) { return table.handIns(file: name) }
    let fields = document.fields
    var handIn = HandIn(file: name, text: fields.map { $0.text }.joined(separator: "\n.\n"))
    let nameCount = fields.count { ClassColumn(heading: $0.path.last ?? "").isName }
    if nameCount > 1 { handIn.warnings.append("it has several names, but is graded as one student; expected a record for each student") }
    return [handIn]
  }

  private func joinedHandIns(in lines: [String]) -> [HandIn] {
    let laterStarts = HandIn.laterStarts(in: lines)
    let mayBeMisplaced = !laterStarts.isEmpty && HandIn.startsWithToken(lines)
    return zip([0] + laterStarts, laterStarts + [lines.count]).map { start, end in
      var handIn = HandIn(file: name, text: lines[start..<end].joined(separator: "\n"))
      if laterStarts.isEmpty { return handIn }
      handIn.line = start + 1
      handIn.mayBeSeveralStudents = false
      if mayBeMisplaced { handIn.warnings.append("a token comes before the first name; put each Name line above its student's tokens") }
      return handIn
    }
  }

  private func unreadable(_ reason: String) -> [HandIn] { [HandIn(file: name, attempt: .unreadable(reason))] }
}
