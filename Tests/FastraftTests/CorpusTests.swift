import Foundation
import Testing

/// Inputs that a fuzzer begins with, and those it has found something with. `Tools/Fuzzing/fuzz` makes up others.
@Suite("What comes from outside is a value or an error, whatever its bytes are")
struct CorpusTests {
  private static let corpus = URL(fileURLWithPath: #filePath).deletingLastPathComponent().appendingPathComponent(
    "../../Tools/Fuzzing/Corpus"
  ).path

  @Test("scenarios, lessons, transcripts, tokens, themes, configurations, traces and messages of the corpus")
  func corpus() throws {
    let program = TerminalHarness.builtProgram("fuzz-inputs")
    let result = try Command(program: program, arguments: [Self.corpus], environment: ["SWIFT_BACKTRACE": "enable=no"]).run()
    let files = try FileManager.default.subpathsOfDirectory(atPath: Self.corpus).filter { $0.contains("/") }
    #expect(
      result.status == 0, "\(result.output.split(separator: "\n").last ?? "nothing") ended with status \(result.status): \(result.errors)")
    #expect(result.output.split(separator: "\n").count == files.count && files.count > 15)
  }
}
