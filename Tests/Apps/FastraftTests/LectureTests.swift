import Foundation
import TestSupport
import Testing

@Suite("A lecture is a list", .ownThread) struct LectureTests {
  private static let talk = "campaign 1\nsettle\npropose 2 x\ncaption Sent\nnote Ask who wins\nsettle\ncaption Done\n"

  @Test(arguments: ["html", "text"]) func oneHandoutHasEveryItemInOrder(format: String) throws {
    let arguments = ["export", "two-halves", "/dev/stdin", "tour", "--format", format]
    let result = try Fastraft.run(arguments, input: Self.talk)
    #expect(result.status == 0 && !result.output.contains("Ask who wins"), "\(result.errors)")
    let sent = try #require(result.output.range(of: "Sent"))
    #expect(result.output[sent.upperBound...].contains("Done"))
    #expect(try Fastraft.run(arguments + ["--notes"], input: Self.talk).output.contains("Ask who wins"))
  }

  @Test(
    arguments: [["--present"], ["export", "--format", "html"]],
    [("campaign 1\nsettel\n", ":2: "), ("cluster nodes=3\n", ": has no slides")])
  func aBadItemIsRefusedBeforeTheFirstSlide(command: [String], item: (text: String, problem: String)) throws {
    let result = try Fastraft.run(command + ["tour", "/dev/stdin"], input: item.text)
    #expect(result.status == 2 && result.output.isEmpty && result.errors.contains("/dev/stdin" + item.problem), "\(result.errors)")
  }

  @Test(.needsTerminal) func theLastPageLeadsNowhereElse() throws {
    let terminal = try TerminalHarness()
    try terminal.start(Fastraft.path, "--present", "--no-motion", "tour", "leader-election")
    try terminal.wait(for: "1 of ")
    try terminal.press("G")
    try terminal.wait(for: "The end")
    try terminal.press("NPage")
    try terminal.press("q")
    #expect(try terminal.exitStatus() == 0)
  }
}

@Suite("Errors name their cause") struct ErrorCauseTests {
  @Test func invalidUTF8OnStandardInputIsRefused() throws {
    let script = #"printf 'propose 2 a\npropose 2 \351\nsettle\n' | "$0" --plain"#
    let result = try Invocation(program: "/bin/sh", arguments: ["-c", script, Fastraft.path]).run()
    #expect(result.status == 2 && result.errors.contains("standard input:2: not valid UTF-8"), "\(result.errors)")
  }

  @Test func aNetworkIsAFileOrAName() throws {
    #expect(try Fastraft.run(["compare", "--network", "70,140,80"]).errors.contains("expected a file of round trips"))
  }
}
