import Raft
import TerminalUI
import Testing
import UserFiles

@testable import Presentation

/// What a new dialog gets without any code for keys or drawing.
@Suite struct DialogTests {
  private struct CrashList: ChoiceList {
    static let place: String = "the list of nodes"
    static let allKeyHints = KeyHintSpec.list("crash") + [KeyHintSpec(.back, label: "step back").passingThrough()]

    let title: String = "Nodes"
    var cursor = ListCursor()

    func rows(_ context: RenderContext) -> [ChoiceRow] {
      context.source.nodeIDs.map { ChoiceRow(text: StyledText("Stop S\($0)"), actions: [.line("crash \($0)")]) }
    }
  }

  private let driver: ScreenDriver

  init() throws {
    driver = try ScreenDriver()
    driver.application.perform([.open(CrashList())])
  }

  @Test func aListWorksInTheTerminal() {
    #expect(driver.shows("Stop S5"))
    driver.type("jj\n")
    #expect(driver.application.run.firstCrashedNode == 3)
    #expect(driver.application.topOverlayName == nil)
  }

  @Test func aListWorksInThePage() {
    driver.application.isHosted = true
    _ = driver.picture(120, 36)
    #expect(driver.application.hostedParts.dialog?.lines.last?.entry?.label == "Stop S5")
    driver.application.click(on: "choice 3")
    #expect(driver.application.run.firstCrashedNode == nil)
    driver.application.click(on: "choice 3")
    #expect(driver.application.run.firstCrashedNode == 4)
  }

  @Test func aDimmedTileHasNoGreyEdges() throws {
    let driver = ScreenDriver.opening()
    let theme = try ThemeLibrary { _ in nil }.theme(named: ThemeLibrary.defaultName)
    driver.type("p\n}:")
    let frame = driver.application.frame(size: Size(width: 120, height: 36), glyphs: GlyphSet.unicode.painted(in: theme))
    let edges = (0..<36).flatMap(frame.row).filter { $0.character == "▀" }
    #expect(!edges.isEmpty && edges.allSatisfy { $0.style.attributes.contains(.extendsSurface) })
  }

  @Test func onlyDeclaredKeysPassThrough() {
    let start = driver.application.run.cursor
    driver.type("hl")
    #expect(driver.application.run.cursor == start - 1)
    #expect(driver.keyBar.contains("h step back"))
    driver.type("?")
    #expect(driver.shows("Help · the list of nodes"))
    #expect(driver.shows("step back"))
  }
}
