import Foundation
import TestSupport
import Testing

@Suite("Text output contains no terminal escapes and respects the locale")
struct PlainOutputTests {
  private static let hostile = "\u{1B}]0;owned\u{7}\u{1B}[31mred\u{9B}2J"

  private func isHarmless(_ text: String) -> Bool {
    text.unicodeScalars.allSatisfy { $0 == "\n" || $0 == "\t" || $0.properties.generalCategory != .control }
  }

  @Test("Escape sequences in values, file names and options are made visible")
  func escapes() throws {
    let files = try TemporaryFiles()
    let scenario = "cluster nodes=3\ncampaign 1\nsettle\npropose 2 \"\(Self.hostile)\"\nsettle\n".withCurrentRules
    try files.write(scenario, to: "hostile.fastraft")
    let path = files.file("hostile.fastraft").path
    for arguments in Sample.take(
      4,
      of: [
        ["run", path], ["export", path, "--format", "mermaid"], ["export", path, "--format", "shiviz"],
        ["export", path, "--format", "text"], ["export", path, "--format", "svg"], ["export", path, "--format", "jsonl"],
        ["run", "/nowhere/\(Self.hostile)"], ["--theme", Self.hostile, "x"], ["--\(Self.hostile)"], ["run", "/dev/stdin"],
      ])
    {
      let result = try Fastraft.run(arguments, input: "cluster nodes=3\n\(Self.hostile)\n")
      #expect(isHarmless(result.output), "\(arguments)")
      #expect(isHarmless(result.errors), "\(arguments)")
    }
    let plain = try Fastraft.run(["--plain"], input: "propose 2 \"\(Self.hostile)\"\nsettle\n\(Self.hostile)\n")
    #expect(isHarmless(plain.output) && isHarmless(plain.errors))
    #expect(plain.output.contains("\\x1b[31mred"))
  }

  @Test("--ascii and the C locale get ASCII")
  func ascii() throws {
    for (arguments, locale) in [
      (["--plain", "--ascii"], "C.UTF-8"), (["--plain"], "C"), (["run", "fast-commit"], "C"), (["--help"], "POSIX"),
    ] {
      let result = try Fastraft.run(arguments, input: "propose 2 界\nsettle\nnonsense\n", environment: ["LC_ALL": locale])
      #expect(result.output.utf8.allSatisfy { $0 < 0x80 } && result.errors.utf8.allSatisfy { $0 < 0x80 }, "\(arguments)")
      #expect(!result.output.isEmpty)
    }
  }

  @Test(
    "A full disk is reported for every kind of output", .enabled(if: SystemSupport.hasFullDevice, SystemSupport.hasNoFullDevice),
    arguments: Sample.take(2, of: [["--help"], ["--version"], ["--generate-completion-script", "bash"], ["run", "--help"]]))
  func fullDisk(arguments: [String]) throws {
    let line = ([Fastraft.path] + arguments).map { "'\($0)'" }.joined(separator: " ") + " > /dev/full"
    let result = try Invocation(program: "/bin/sh", arguments: ["-c", line]).run()
    #expect(result.status == 2)
    #expect(result.errors == "fastraft: cannot write to standard output: no space left on device\n")
  }

  @Test("A binding to a reserved or ambiguous key is rejected with the reason")
  func deadKeys() throws {
    let files = try TemporaryFiles()
    try FileManager.default.createDirectory(at: files.file("fastraft"), withIntermediateDirectories: true)
    for (key, reason) in [
      ("Ctrl-i", "terminals send the same code for Tab"), ("5", "digits set"), ("Ctrl-z", "it suspends the program"),
      ("Alt-[", "escape sequences"),
    ] {
      try files.write("[keys]\nheal = [\"\(key)\"]\n", to: "fastraft/config.toml")
      let result = try Fastraft.run([], environment: ["XDG_CONFIG_HOME": files.directory.path])
      #expect(result.status == 2 && result.errors.contains(reason), "\(result.errors)")
    }
  }

  @Test("Searches and exports never overwrite a file, also with ~ in its path")
  func outputs() throws {
    let files = try TemporaryFiles()
    try files.write("mine", to: "keep")
    let home = ["HOME": files.directory.path]
    let classic = "cluster nodes=3 classic\ncampaign 1\nsettle\n".withCurrentRules
    for arguments in [
      ["export", "fast-commit", "--format", "svg", "--output"], ["run", "/dev/stdin", "--trace"], ["explore", "--output"],
      ["onward", "break-m20", "--output"],
    ] {
      let result = try Fastraft.run(arguments + ["~/keep"], input: classic, environment: home)
      #expect(result.status == 2 && result.errors.contains("already exists"), "\(arguments): \(result.errors)")
      #expect(try String(contentsOf: files.file("keep"), encoding: .utf8) == "mine")
      let unnamed = try Fastraft.run(arguments + [""], input: classic, environment: home)
      #expect(unnamed.status == 2 && unnamed.errors.contains("the file name is empty"), "\(arguments): \(unnamed.errors)")
    }
  }
}

@Suite(
  "bash completes file names with spaces, and executes nothing in them",
  .enabled(if: FileManager.default.isExecutableFile(atPath: "/bin/bash")))
struct BashCompletionTests {
  @Test("For the root command and for a subcommand", arguments: Sample.take(1, of: [["fastraft", "my"], ["fastraft", "run", "my"]]))
  func names(words: [String]) throws {
    let files = try TemporaryFiles()
    try files.write("", to: "my run.fastraft")
    try files.write("", to: "my$(touch ran).fastraft")
    let script = try Fastraft.run(["--generate-completion-script", "bash"])
    try files.write(script.output, to: "completion")
    let line = words.joined(separator: " ")
    let program = """
      source completion; PATH=\(URL(fileURLWithPath: Fastraft.path).deletingLastPathComponent().path):$PATH
      COMP_WORDS=(\(line)); COMP_CWORD=\(words.count - 1); COMP_LINE='\(line)'; COMP_POINT=\(line.count); COMPREPLY=()
      _fastraft fastraft my '\(words[words.count - 2])'; printf '%s\\n' "${COMPREPLY[@]}"
      """
    let result = try Invocation(program: "/bin/bash", arguments: ["-c", program], directory: files.directory).run()
    #expect(result.output.split(separator: "\n").sorted() == ["my$(touch ran).fastraft", "my run.fastraft"].sorted(), "\(result.errors)")
    #expect(!FileManager.default.fileExists(atPath: files.file("ran").path))
  }
}
