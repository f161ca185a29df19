import Foundation
import TestSupport
import Testing

@Suite("Help, version and completions")
struct HelpTests {
  @Test("--help lists every option, the subcommands and the exit statuses")
  func help() throws {
    let result = try Fastraft.run(["--help"])
    #expect(result.errors == "")
    #expect(result.status == 0)
    let options = [
      "--nodes", "--seed", "--classic", "--plain", "--ascii", "--theme", "--color", "--mouse", "--present", "--autoplay", "--no-motion",
      "--names",
      "--version",
      "--help",
    ]
    for text in options + ["fastraft run", "Exit status: 0 success; 1 "] { #expect(result.output.contains(text), "\(text)") }
    for arguments in [["run", "--help"], ["help", "run"]] {
      let help = try Fastraft.run(arguments)
      #expect(help.output.contains("USAGE: fastraft run [<file> ...] [--list] [--quiet] [--trace <path>]\n"))
      #expect(help.status == 0)
    }
  }

  @Test func helpBeginsWithExamples() throws {
    let opening = try Fastraft.run(["--help"]).output.split(separator: "\n").prefix(5)
    let commands = opening.filter { $0.hasPrefix("fastraft") }.map { $0.components(separatedBy: "  ")[0] }
    #expect(commands == ["fastraft", "fastraft lesson raft-in-ten-minutes", "fastraft fast-raft-in-ten-minutes"])
  }

  @Test("--help groups the subcommands by what a user wants to do") func groups() throws {
    let sections = try Fastraft.run(["--help"]).output.components(separatedBy: "\n\n").filter { $0.contains("SUBCOMMANDS:\n") }
    let names = sections.map { $0.matches(of: /\n  ([a-z]+)/).map { String($0.output.1) } }
    #expect(sections.map { $0.prefix { $0 != " " } } == ["LEARNING", "DEBUGGING", "VERIFICATION", "REAL", "SETUP"])
    #expect(names.map(\.first) == ["lesson", "run", "verify", "serve", "config"] && names.last == ["config", "manual"])
  }

  @Test("Text says reconnect, and JSON keeps mend", arguments: ["reconnect", "mend"]) func reconnecting(verb: String) throws {
    let files = try TemporaryFiles()
    try files.write("cluster nodes=2 classic\ncut 1 2\n\(verb) 1 2\ncut 1>2\ncampaign 1\nsettle\n".withCurrentRules, to: "cut.fastraft")
    let path = files.file("cut.fastraft").path
    #expect(try Fastraft.run(["why", path, "--not", "elect 1"]).output.contains("`reconnect 1>2`"))
    #expect(try Fastraft.run(["why", path, "--not", "elect 1", "--json"]).output.contains(#""fix":"`mend 1>2`""#))
    #expect(try Fastraft.run(["export", path, "--format", "jsonl"]).output.contains(#""command":"mend 1 2""#))
  }

  @Test("--version prints the changelog's newest version and the build details")
  func version() throws {
    let result = try Fastraft.run(["--version"])
    let version = try #require(
      result.output.wholeMatch(of: /fastraft (\d+\.\d+\.\d+) \((commit [0-9a-f]+\+?, )?Swift 6\.[^,]+, (debug|release)\)\n/)?.1)
    let changes = SourceTree.root.appending(path: "CHANGELOG.md")
    let newest = try String(contentsOf: changes, encoding: .utf8).split(separator: "\n").first { $0.hasPrefix("## ") }
    #expect(newest?.hasPrefix("## \(version) ") == true)
    #expect(result.status == 0)
  }

  @Test("Completion scripts are generated", arguments: Sample.last(1, of: ["bash", "zsh", "fish"]))
  func completions(shell: String) throws {
    let result = try Fastraft.run(["--generate-completion-script", shell])
    #expect(result.errors == "")
    #expect(result.status == 0)
    for word in ["nodes", "classic", "color", "run", "split-vote"] { #expect(result.output.contains(word)) }
  }

  @Test(
    "bash completes options, their values and the subcommand",
    .enabled(if: FileManager.default.isExecutableFile(atPath: "/bin/bash"), "bash is not installed"),
    arguments: Sample.take(
      1,
      of: [
        (["--nod"], "--nodes"), (["lesson", "the-"], "the-fast-track"), (["run", "sub/o"], "sub/own.fastraft"),
        (["--color", ""], "auto always never 16 256 true"), (["ru"], "run"), (["run", "--li"], "--list"), (["split-"], "split-vote"),
      ] as [([String], String)]))
  func bash(words: [String], expected: String) throws {
    let files = try TemporaryFiles()
    try files.write(try Fastraft.run(["--generate-completion-script", "bash"]).output, to: "completion.bash")
    try FileManager.default.createDirectory(at: files.directory.appendingPathComponent("sub"), withIntermediateDirectories: true)
    try files.write("cluster nodes=3\n", to: "sub/own.fastraft")
    let script = """
      . ./completion.bash
      COMP_WORDS=(fastraft "$@") COMP_CWORD=$# COMP_LINE="fastraft $*"
      COMP_POINT=${#COMP_LINE}
      previous=("${COMP_WORDS[@]: -2:1}")
      _fastraft fastraft "${COMP_WORDS[COMP_CWORD]}" "${previous[0]}"
      echo "${COMPREPLY[*]}"
      """
    var variables = ProcessInfo.processInfo.environment
    let directory = URL(fileURLWithPath: Fastraft.path).deletingLastPathComponent().path
    variables["PATH"] = "\(directory):\(variables["PATH"] ?? "")"
    let command = Invocation(
      program: "/bin/bash", arguments: ["-c", script, "bash"] + words, environment: variables, directory: files.directory)
    let result = try command.run()
    #expect(result.errors == "")
    #expect(result.output == expected + "\n")
  }
}
