import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Pictures
@testable import Presentation

@Suite("The pictures fit small panes") struct StagePictureTests {
  private static let detailed = StageLook(showsTimers: true, showsTerms: true)

  private static var messages: BoardContents {
    var contents = BoardContents()
    contents.hasLogs = false
    return contents
  }

  private static var stores: BoardContents {
    var contents = BoardContents.logs
    contents.hasLogs = false
    contents.hasStores = true
    return contents
  }

  private func run(nodes: Int = 5, isFast: Bool = false, _ commands: String...) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: nodes, seed: 7, fastPath: isFast))
    for line in ["campaign 1", "settle"] + commands { _ = try run.perform(line: line) }
    return run
  }

  private func draw(
    _ contents: BoardContents, _ run: Run, _ width: Int, _ height: Int, _ stage: StageLook? = StageLook(), pointingAt: Set<Highlight> = [],
    selecting: MessageNumber? = nil
  ) -> Canvas {
    let source = SimulationSource(run)
    let indexes = LogsPane.stageWindow(lastIndex: source.lastIndex, highlights: pointingAt)
    let viewModel = CachedViewModel(source, CachedViewModel.Key(position: CachedViewModel.Position(source), indexes: indexes))
    var context = RenderContext(source, viewModel: viewModel, selectedNode: 2, keys: .standard)
    context.ui.stage = stage
    context.ui.highlights = pointingAt
    context.ui.selectedMessage = selecting
    var canvas = Canvas(size: Size(width: width, height: height), glyphs: .unicode, keys: .standard)
    canvas.paint { BoardDrawing(context, contents: contents).draw(in: $0.bounds, on: &$0) }
    return canvas
  }

  private func tokens(_ canvas: Canvas) -> Set<MessageNumber> {
    Set(canvas.hits.compactMap { if case .message(let number) = $0.target { number } else { nil } })
  }

  @Test("the recorded pictures are unchanged") func recorded() throws {
    let proposal = try run(isFast: true, "propose 3 x")
    let election = try run("crash 1", "campaign 3")
    let split = try run("put 1 colour red", "put 1 shape round", "settle", "partition 1 2 | 3 4 5", "settle", "put 3 shape square")
    var read = split
    for line in ["settle", "read 3 shape", "settle", "read 1 shape"] { _ = try read.perform(line: line) }
    var pictures: [Canvas] = []
    for (run, stage) in [(proposal, StageLook()), (election, Self.detailed), (split, StageLook(showsTerms: true))] {
      pictures += [draw(Self.messages, run, 44, 9, stage), draw(Self.messages, run, 46, 15, stage), draw(Self.messages, run, 80, 9, nil)]
    }
    pictures += [draw(.logs, proposal, 34, 8), draw(Self.stores, read, 44, 8), draw(Self.stores, read, 52, 8)]
    pictures += [8, 13].map { draw(.logs, split, 44, $0, StageLook(showsProgress: true)) }
    try Recording.expect(pictures.map { $0.buffer.picture() + "\n" }.joined(), as: "pictures")
  }

  @Test("every node and every message of a broadcast has a place of its own", arguments: 2...9) func broadcast(nodes: Int) throws {
    let run = try run(nodes: nodes, "propose 1 x")
    for (width, height) in [(44, 10), (46, 15), (80, 10), (68, 25)] {
      let canvas = draw(Self.messages, run, width, height, Self.detailed)
      let rects = canvas.hits.map(\.rect).filter { $0 != canvas.bounds }
      #expect(tokens(canvas).count == nodes - 1, "\(canvas.buffer.picture())")
      #expect(rects.allSatisfy { rect in rects.count { !$0.intersection(rect).isEmpty } == 1 })
      #expect(rects.allSatisfy { $0.intersection(canvas.bounds) == $0 })
    }
  }

  @Test("hidden messages are left out, and a selected one is shown in front of the others") func choosing() throws {
    let run = try run("propose 1 x", "propose 1 y", "propose 1 z")
    let numbers = run.cluster.network.messages.map(\.number).sorted()
    let last = try #require(numbers.last)
    #expect(tokens(draw(Self.messages, run, 46, 15, StageLook(hiddenMessages: Set(numbers.dropLast())))) == [last])
    #expect(!tokens(draw(Self.messages, run, 46, 15)).contains(last))
    let canvas = draw(Self.messages, run, 46, 15, StageLook(showsSelection: true), selecting: last)
    #expect(try #require(canvas.hits.first { $0.target == .message(last) }).rect.origin == canvas.buffer.selection)
  }

  @Test("the stage reports a joint configuration") func joint() throws {
    let run = try run("joint add 6 remove 2 explicit", "settle")
    #expect(draw(Self.messages, run, 80, 14).buffer.picture().contains("old S1-S5, new S1,S3-S6"))
  }

  @Test("an index that the page points at stays in view") func pointing() throws {
    var run = try run(nodes: 3)
    for number in 1...30 { _ = try run.perform(line: "propose 1 v\(number)") }
    for index: LogIndex in [1, 7, 20, 31] {
      let canvas = draw(.logs, run, 34, 6, pointingAt: [.cell(1, index)])
      #expect(canvas.hits.contains { $0.target == .cell(1, index) })
    }
  }

  @Test("twelve entries that have only terms fit beside the messages") func figure() throws {
    let driver = try ScreenDriver()
    driver.command("lesson figure-7")
    #expect(driver.words().contains(/1 2 3 4 5 6 7 8 9 10 11 12/))
  }
}
