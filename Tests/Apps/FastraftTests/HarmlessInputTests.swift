import Foundation
import TestSupport
import Testing

@Suite("No key, click or paste does harm", .needsTerminal, .serialized, .ownThread)
struct HarmlessInputTests {
  /// A screen that is past the welcome.
  private func open(width: Int = 80, height: Int = 24) throws -> LiveScreen {
    let screen = try LiveScreen(width: width, height: height)
    try screen.terminal.press("G")
    try screen.terminal.waitUntilGone("Welcome")
    return screen
  }

  // The size of the terminal.

  @Test(arguments: [[80, 22], [79, 24]]) func aSlightlySmallTerminalHasEverything(size: [Int]) throws {
    let terminal = try open(width: size[0], height: size[1]).terminal
    try terminal.send("phello")
    try terminal.wait(for: "propose at S2: hello")
    try terminal.press("Enter")
    try terminal.wait(for: "A client proposes ‘hello’")
    try terminal.wait(for: "? help")
  }

  @Test func aTinyTerminalShowsPromptsAndErrors() throws {
    let terminal = try open(width: 60, height: 15).terminal
    try terminal.send(":crash 9\r")
    try terminal.wait(for: "S9")
    try terminal.send("phello")
    for (width, height) in [(60, 15), (30, 8), (12, 3), (20, 1)] {
      try terminal.resize(width: width, height: height)
      try terminal.send("\(height)")
      try terminal.wait(for: "hello\(height)")
      for _ in "\(height)" { try terminal.press("BSpace") }
    }
  }

  // Escape sequences.

  @Test(arguments: Sample.take(2, of: ["X", "[<0;", "P", "]", "^", "_", "[", "O", "[M", "[200~a"]))
  func theKeyboardWorksAfterAnIncompleteSequence(rest: String) throws {
    let terminal = try open().terminal
    try terminal.press("i")
    try terminal.wait(for: "Inspector")
    try terminal.send(bytes: Array("\u{1B}\(rest)".utf8))
    if rest.contains("200~") { try terminal.wait(for: "Pasted text") } else { try terminal.waitUntilGone("Inspector") }
    try terminal.press("?")
    try terminal.wait(for: "/ search")
  }

  @Test func escapeAndAQuickKeyAreTwoKeys() throws {
    let terminal = try open().terminal
    try terminal.press("i")
    try terminal.wait(for: "Inspector")
    try terminal.send("\u{1B}:crash 4\r")
    try terminal.wait(for: ":crash 4")
    try terminal.waitUntilGone("Inspector")
  }

  // Clicks.

  @Test func aClickKeepsAPrompt() throws {
    let terminal = try open().terminal
    try terminal.send("phello")
    try terminal.click("hello")
    try terminal.click("S4 follower")
    try terminal.send("x")
    try terminal.wait(for: "propose at S2: hellox")
    try terminal.click("Esc close")
    try terminal.waitUntilGone("hellox")
  }

  @Test func aClickOnATalksHeaderKeepsAPrompt() throws {
    let terminal = try TerminalHarness()
    try terminal.start(Fastraft.path, "--present", "contention")
    try terminal.wait(for: "1 of ")
    try terminal.send("phello")
    try terminal.click("Off the script")
    try terminal.send("x")
    try terminal.wait(for: "hellox")
  }

  @Test func onlyEscapeCancelsAnExport() throws {
    let screen = try open()
    let terminal = screen.terminal
    try screen.command("play 2600")
    try terminal.wait(for: "event 26")
    // The keys are already waiting when the export begins, however fast it is.
    let click = "\u{1B}[<0;40;5M\u{1B}[<0;40;5m"
    try terminal.send(":export asciicast a.cast\r\(click)qz")
    try terminal.wait(for: "z does nothing in a long command")
    #expect(try terminal.screen().contains("Exporting a.cast"))
    try terminal.click("Esc cancel")
    try terminal.wait(for: "Cancelled the export")
  }

  @Test func clicksWorkPastColumn223() throws {
    let screen = try open(width: 300, height: 40)
    let lines = try screen.terminal.settledScreen().split(separator: "\n", omittingEmptySubsequences: false)
    let row = try #require(lines.firstIndex { $0.contains("━━━") }) + 1
    let last = try screen.events().last
    try screen.terminal.click(column: 2, row: row)
    try screen.terminal.wait(for: "event 0/")
    try screen.terminal.click(column: 299, row: row)
    try screen.terminal.wait(for: "event \(last)/")
  }

  @Test func theKeyBarCanPlay() throws {
    let terminal = try open(width: 79, height: 24).terminal
    try terminal.click("Space play")
    try terminal.click("Space stop")
    try terminal.wait(for: "Space play")
  }

  @Test func aRequestAfterACrashGoesToARunningNode() throws {
    let terminal = try open().terminal
    try terminal.send("xp")
    try terminal.wait(for: "propose at S3:")
    try terminal.send("\ro")
    try terminal.wait(for: "read at S3")
  }

  // Typed and pasted text.

  @Test(arguments: Sample.take(2, of: [("crash\t3", "CRASHED"), (":export animation", "run.svg"), ("$ :theme", "╭─ Theme")]))
  func aPastedCommandIsTakenAsMeant(line: String, result: String) throws {
    let terminal = try open().terminal
    try terminal.press(":")
    try terminal.paste(line)
    try terminal.press("Enter")
    try terminal.wait(for: result)
  }

  @Test func pathsWorkAsInAShell() throws {
    let screen = try open()
    let terminal = screen.terminal
    try screen.command(#"save my\ talk.fastraft"#)
    try terminal.wait(for: "Saved my talk.fastraft")
    try screen.command("save bob's.fastraft")
    try terminal.wait(for: "Saved bob's.fastraft")
    for (typed, completed) in [(#""my"#, #""my talk.fastraft""#), (#"my\ t"#, #"my\ talk.fastraft"#), ("'bo", #"'bob'\''s.fastraft'"#)] {
      try terminal.send(":open \(typed)")
      try terminal.wait(for: "an existing file")
      try terminal.press("Tab")
      try terminal.wait(for: ":open \(completed)")
      try terminal.press("Enter")
      try terminal.waitUntilGone(":open")
      #expect(try !terminal.settledScreen().contains("no such file"))
    }
  }

  @Test func aValueThatCouldNotBeOpenedAgainIsRefused() throws {
    let screen = try open()
    let terminal = screen.terminal
    try terminal.press("p")
    try terminal.paste(String(repeating: "v", count: 65_537))
    try terminal.press("Enter")
    try terminal.wait(for: "This is too long: 65537 bytes")
    try terminal.press("BSpace", "Enter")
    try terminal.waitUntilGone("propose at S2:")
    try terminal.send(":settle\r:save out.fastraft\r")
    try terminal.wait(for: "Saved out.fastraft")
    #expect(try Fastraft.run(["run", "--quiet", terminal.file("out.fastraft").path]).status == 0)
  }

  @Test func aLineBreakInAValueStartsNoLine() throws {
    let terminal = try TerminalHarness(width: 200, height: 400)
    let scenario = "campaign 1\nsettle\npropose 2 \"one\\nnews  S3 is elected\"\n"
    try scenario.write(to: terminal.file("a.fastraft"), atomically: true, encoding: .utf8)
    for arguments in ["run a.fastraft", "why a.fastraft", "--plain a.fastraft < /dev/null"] {
      try terminal.type("clear; \(Fastraft.path) \(arguments); echo do''ne \(arguments.count)")
      try terminal.wait(for: "done \(arguments.count)")
      let output = try terminal.screen()
      #expect(output.contains(#"‘one\nnews"#) && !output.contains("\nnews  S3"), "\(output)")
    }
  }

  @Test func letteredChoicesEachHaveARow() throws {
    let terminal = try TerminalHarness(width: 80, height: 22)
    let talk = "# A talk\ncampaign 1\nsettle\n\n# Quiz\n# a) two delays\n# b) three delays\npropose 2 x\n"
    try talk.write(to: terminal.file("a.fastraft"), atomically: true, encoding: .utf8)
    try terminal.start(Fastraft.path, "--present", "a.fastraft")
    try terminal.wait(for: "A talk")
    try terminal.press("PageDown")
    try terminal.wait(for: "b) three delays")
    #expect(try terminal.screen().contains("a) two delays\n"))
  }

  // Long work.

  @Test(arguments: Sample.take(2, of: ["open", "save", "theme"])) func aNamedPipeIsRefused(verb: String) throws {
    let screen = try open()
    #expect(mkfifo(screen.terminal.file("pipe").path, 0o600) == 0)
    try screen.command("\(verb) ./pipe")
    try screen.terminal.wait(for: "is a pipe or a device")
  }

  @Test(arguments: Sample.take(2, of: [":tick 100000\r", "y", ":step 100000 at 2\r", ":play 100000 until leader 3\r"]))
  func longWorkCanBeCancelled(keys: String) throws {
    let screen = try open()
    if keys == "y" {
      try screen.command("play 12000")
      try screen.terminal.wait(for: "event 120")
    }
    // This is Escape in a form that needs no timeout, so it is already waiting when the work begins.
    try screen.terminal.send(keys + "\u{1B}[27u")
    try screen.terminal.wait(for: "Cancelled the ")
  }

  /// At least five minutes.
  private static let pollCountMax = 15_000

  @Test(.fullRunOnly, .enabled(if: FileManager.default.fileExists(atPath: "/proc/self/io"), "needs Linux's /proc"))
  func theEndOfALongWaitDoesNotStopTheScreen() throws {
    let screen = try open()
    let folder = "/proc/\(try screen.terminal.processIdentifier())"
    func read(_ name: String) throws -> String { try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8) }
    func processorTime() throws -> Int { try #require(Int(read("schedstat").prefix { $0 != " " })) }
    try screen.command("wait 1000s")
    let start = try processorTime()
    var last = (counters: "", time: start)
    var longestSilence = 0
    var pollCount = 0
    while try !screen.terminal.screen().contains(/:wait \w+ +\d+ events/) {
      pollCount += 1
      try #require(pollCount < Self.pollCountMax, "the wait does not end")
      let now = (counters: try read("io"), time: try processorTime())
      if now.counters == last.counters { longestSilence = max(longestSilence, now.time - last.time) } else { last = now }
      usleep(20_000)
    }
    #expect(longestSilence < (try processorTime() - start) / 6)
  }

  @Test func aDestinationIsCheckedBeforeTheWork() throws {
    let screen = try open()
    let terminal = screen.terminal
    try screen.command("play 2600")
    try terminal.wait(for: "event 26")
    try "mine".write(to: terminal.file("old.jsonl"), atomically: true, encoding: .utf8)
    try terminal.recordOutput()
    try screen.command("export jsonl nowhere/a.jsonl")
    try terminal.wait(for: "cannot be written")
    try terminal.press("Escape")
    try terminal.waitUntilGone(":export")
    try screen.command("export jsonl old.jsonl")
    try terminal.wait(for: "already exists")
    #expect(try !String(decoding: Data(contentsOf: terminal.file("output")), as: UTF8.self).contains("Exporting"))
    try terminal.press("y")
    try terminal.wait(for: "Saved old.jsonl")
    #expect(try String(contentsOf: terminal.file("old.jsonl"), encoding: .utf8).hasPrefix("{"))
  }

  // The same key, the same meaning.

  @Test(arguments: Sample.take(1, of: ["R", "w", "W", "i", "#", "*"])) func spacePlaysUnderEveryView(key: String) throws {
    let screen = try open()
    let terminal = screen.terminal
    try terminal.send(":contend 2 x 3 y\r:step 6\r:crash 1\r:campaign 4\r:settle\r")
    try terminal.wait(for: "idle after")
    try terminal.send(key)
    if key == "*" { try terminal.press("Enter") }
    try terminal.wait(for: "╰─")
    let start = try screen.events().current
    try terminal.press("Space")
    let _: Bool = try terminal.poll("the run to play") { try screen.events().current > start ? true : nil }
  }

  @Test func tabLeadsOnFromASelectedMessage() throws {
    let terminal = try open().terminal
    try terminal.send("p\r\t")
    try terminal.wait(for: "Enter deliver")
    try terminal.click("Tab pane")
    try terminal.wait(for: "─ Votes")
  }

  @Test func theHelpOpensOnOneScreen() throws {
    let terminal = try open(width: 80, height: 22).terminal
    try terminal.send("x?")
    try terminal.wait(for: "Restart S2")
    try terminal.click("All keys and commands")
    try terminal.wait(for: "Start here")
  }

  @Test func aLogOfTermsTakesTheValuesThatAreKnown() throws {
    let screen = try open()
    try screen.command("given log 1 t1 t1 t2 t2")
    try screen.terminal.wait(for: "New run from these logs")
  }
}
