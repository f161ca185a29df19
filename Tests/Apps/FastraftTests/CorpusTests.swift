import Foundation
import TestSupport
import Testing

/// Replays the fuzzer's seed inputs and past failures. `Tools/Fuzzing/fuzz` generates new inputs.
@Suite("No input crashes a parser", .ownThread)
struct CorpusTests {
  private static let corpus = SourceTree.root.appending(path: "Tools/Fuzzing/Corpus").path

  @Test("Every file of the fuzzing corpus parses or is rejected")
  func corpus() throws {
    let program = TerminalHarness.builtProgram("fuzz-inputs")
    let result = try Invocation(program: program, arguments: [Self.corpus], environment: ["SWIFT_BACKTRACE": "enable=no"]).run()
    let files = try FileManager.default.subpathsOfDirectory(atPath: Self.corpus).filter { $0.contains("/") }
    #expect(
      result.status == 0, "\(result.output.split(separator: "\n").last ?? "nothing") ended with status \(result.status): \(result.errors)")
    #expect(result.output.split(separator: "\n").count == files.count && files.count > 15)
  }
}
