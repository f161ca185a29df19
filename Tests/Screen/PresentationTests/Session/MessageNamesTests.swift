import Explanations
import Lessons
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("Message names follow the Raft paper or etcd/raft") struct MessageNamesTests {
  @Test("J switches the names on the whole screen") func key() throws {
    let driver = try ScreenDriver(isFast: false)
    driver.command("propose 1 x")
    driver.press(.tab)
    #expect(driver.words(120, 36).contains("MsgApp ") && !driver.shows("AppendEntries"))
    driver.type("J")
    #expect(driver.shows("AppendEntries") && !driver.shows("MsgApp"))
    driver.type("J")
    #expect(driver.shows("MsgApp ") && !driver.shows("AppendEntries"))
    driver.command("names paper")
    #expect(driver.shows("AppendEntries"))
  }

  @Test("A lesson starts with the paper's names unless the reader chose others") func lessons() throws {
    let lesson = try #require(BuiltInLesson.named("replication-and-commit"))
    let playback = try LessonPlayback(try lesson.lesson(), file: lesson.name)
    var screen = ClusterScreen(lesson: playback, themeName: "dark", themeNames: ["dark"], isMouseOn: false, keyMap: .standard)
    func picture() -> String { screen.frame(size: Size(width: 120, height: 36), glyphs: .unicode).picture() }
    screen.handle(.character("G"))
    screen.handle(.tab)
    #expect(picture().contains("AppendEntries") && !picture().contains("MsgApp"))
    screen.use(.etcd)
    #expect(picture().contains("MsgApp") && !picture().contains("AppendEntries"))
  }

  @Test("A value that looks like a message kind stays as it was typed") func values() throws {
    let driver = try ScreenDriver(isFast: false)
    driver.command("names paper")
    driver.command("propose 1 MsgApp")
    #expect(driver.shows("MsgApp") && driver.shows("AppendEntries"))
  }

  @Test("Commands accept every name of every network message", arguments: MessageNames.allCases) func commands(names: MessageNames) throws {
    for kind in MessageKind.networkKinds {
      let command = try #require(try Command.parse("drop all \(names.name(of: kind))"))
      #expect("\(command)" == "drop all \(kind)")
    }
    #expect(Set(MessageKind.allCases.map(names.name)).count == MessageKind.allCases.count)
  }

  @Test("The glossary finds a message by either name") func glossary() throws {
    for word in ["RequestVote", "MsgVote", "requestvote"] { #expect(Glossary.entry(for: word)?.word == "vote request", "\(word)") }
    let driver = try ScreenDriver()
    driver.type("V/AppendEntriesR")
    #expect(driver.shows("acknowledgement  MsgAppResp") && !driver.shows("vote request"))
  }

  @Test("Only whole words are replaced") func words() {
    let spellings = WordSubstitutions(["MsgApp": "AppendEntries", "MsgVote": "RequestVote"])
    #expect(spellings.spell("MsgApp 4, MsgAppResp, xMsgApp, MsgVote") == "AppendEntries 4, MsgAppResp, xMsgApp, RequestVote")
    #expect(spellings.spell("M MMsg MsMsgVote") == "M MMsg MsMsgVote")
  }
}
