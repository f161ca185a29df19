import TestSupport
import Testing

@Suite("fastraft texts") struct TextsTests {
  @Test("The command is hidden from --help, and lists the program's texts", .fullRunOnly) func listing() throws {
    #expect(try !Fastraft.run(["--help"]).output.contains("\n  texts "))
    let all = try Fastraft.run(["texts"]).output
    let places = [
      "key p  ", "command crash  ", "fastraft soak --seeds", "glossary: classic quorum  ", "fast-commit:1  ", "leader-election:",
      "first-steps: event 1  ",
    ]
    for place in places {
      #expect(all.contains("\n\(place)"), "\(place)")
    }
  }

  @Test("--check reports style problems in a user's file, with the line and a suggestion") func own() throws {
    let files = try TemporaryFiles()
    try files.write("# Whoever leads decides; x wins\ncluster nodes=3\n", to: "own.fastraft")
    let path = files.file("own.fastraft").path
    let result = try Fastraft.run(["texts", "--check", path])
    #expect(result.status == 1)
    #expect(
      result.output == "\(path):1: “whoever”: name the subject: a node that …\n\(path):1: a semicolon joins two ideas: make two sentences\n"
    )
    #expect(try Fastraft.run(["texts", "nowhere"]).status == 2)
  }
}
