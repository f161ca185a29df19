import Foundation
import TestSupport
import Testing

@Suite("The man page matches the program") struct ManualTests {
  private static let root = SourceTree.root

  private func page() throws -> String {
    let result = try Fastraft.run(["manual"])
    #expect(result.status == 0 && result.errors == "")
    return result.output
  }

  @Test("It is ASCII roff with only known macros and escapes")
  func roff() throws {
    let lines = try page().split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    #expect(lines.first?.hasPrefix(".TH FASTRAFT 1 ") == true)
    let macros = [".TH", ".SH", ".SS", ".PP", ".TP", ".nh", ".ad"]
    let escape = try Regex(#"\\(e|-|&|\((dq|aq|ga|ha|ti)|\[u[0-9A-F]{4,6}\]|f[BR])"#)
    for (number, line) in lines.enumerated() {
      let isMacro = line.hasPrefix(".")
      #expect(!line.isEmpty && !line.hasPrefix("'"), "line \(number + 1)")
      #expect(!isMacro || macros.contains(String(line.prefix { $0 != " " })), "line \(number + 1): \(line)")
      let rest = line.replacing(escape, with: "")
      let isPlain = rest.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7F && $0 != UInt8(ascii: "\\") }
      #expect(isPlain, "line \(number + 1): \(line)")
    }
    let sections = lines.filter { $0.hasPrefix(".SH ") }.map { String($0.dropFirst(4)) }
    #expect(
      sections == [
        "NAME", "SYNOPSIS", "DESCRIPTION", "EXAMPLES", "OPTIONS", "SUBCOMMANDS", "KEYS", "COMMANDS", "MARKS", "SCENARIOS", "LESSONS",
        "ENVIRONMENT", "FILES", "EXIT STATUS",
      ])
  }

  @Test("It covers every option, every subcommand and every documented key")
  func complete() throws {
    let text = plain(try page())
    let help = try Fastraft.run(["--help"]).output
    for match in help.matches(of: /--[a-z-]+/) { #expect(text.contains(match.output), "\(match.output)") }
    for name in ["run", "lesson", "export", "share", "explore", "soak", "transcript", "config", "manual"] {
      #expect(text.contains("fastraft \(name)"))
    }
    let documentation = try String(contentsOf: Self.root.appendingPathComponent("Documentation/Reference/Keys.md"), encoding: .utf8)
    let rows = documentation.matches(of: /\| `(.+)` \| (.+) \|/)
    #expect(rows.count > 50)
    for row in rows where !row.output.1.contains("`") && row.output.2.hasSuffix(".") {
      // The page lists palette commands without their colon.
      let name = String(row.output.1).replacing("\\|", with: "|").replacing(/^:(?=\w)/, with: "")
      #expect(text.contains(name) && text.contains(row.output.2), "\(row.output.0)")
    }
  }

  @Test("Each example succeeds, or lacks only a terminal", .fullRunOnly)
  func examples() throws {
    let section = try #require(plain(try page()).firstMatch(of: /(?s)\.SH EXAMPLES\n(.+?)\n\.SH/)).1
    let commands = section.matches(of: /\.TP\nfastraft (.+)/).map { $0.1.split(separator: " ").map(String.init) }
    #expect(commands.count > 5)
    let files = try TemporaryFiles()
    // The server's own tests cover `serve`, which runs until it is stopped.
    for arguments in commands where arguments.first != "serve" {
      let result = try Fastraft.run(arguments, in: files.directory)
      let lacksTerminal = result.errors.contains("not a terminal")
      #expect(result.status == 0 || lacksTerminal, "\(arguments): \(result.errors)")
    }
  }

  @Test("It names no page of the manual, because those are not installed")
  func citesNoMissingFile() throws {
    let citations = try plain(page()).matches(of: /\w+\.md\b|Documentation\//).map(\.output)
    #expect(citations == [])
  }

  @Test(
    "groff gives no warnings",
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/groff"), "groff is not installed"))
  func groff() throws {
    let result = try Invocation(program: "/usr/bin/groff", arguments: ["-man", "-Tutf8", "-ww"], input: try page()).run()
    #expect(result.errors == "")
    #expect(result.status == 0)
    #expect(result.output.contains("⌈") || result.output.contains("→"))
  }

  /// Returns the manual page with its roff escapes removed.
  private func plain(_ page: String) -> String {
    var text = page
    for (escape, character) in [("\\-", "-"), ("\\(dq", "\""), ("\\(aq", "'"), ("\\(ga", "`"), ("\\(ha", "^"), ("\\(ti", "~")] {
      text = text.replacing(escape, with: character)
    }
    text = text.replacing("\\&", with: "").replacing("\\e", with: "\\").replacing("\\fB", with: "").replacing("\\fR", with: "")
    return text.replacing(/\\\[u([0-9A-F]+)\]/) { match in
      UInt32(match.output.1, radix: 16).flatMap(Unicode.Scalar.init).map { String(Character($0)) } ?? ""
    }
  }
}
