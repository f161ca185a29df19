import ClusterViewBuilder
import Lessons
import Pictures
import Runs
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite struct LessonSceneTests {
  @Test(
    "An exported lesson has the scenes of the web page",
    arguments: Set(Sample.take(1, of: Course.builtInLessons.map(\.name)) + ["contention-and-fall-back"]).sorted())
  func equalsTheStage(name: String) throws {
    let driver = ScreenDriver.opening()
    driver.application.isHosted = true
    driver.application.openLesson(name)
    let stops = try #require(driver.application.reader).stops
    // An exercise shows the selected node, which an exported page does not have.
    for position in stops.indices where stops[position].exercise == nil {
      driver.application.show(stop: position)
      _ = driver.picture(120, 40)
      let run = driver.application.run
      let view = run.clusterView(indexes: LogsPane.stageWindow(lastIndex: run.indexLast, highlights: stops[position].highlights))
      let pictures = try #require(driver.application.reader).scenes(of: view, in: run)
      let exhibit = stops[position].exhibit.flatMap { LessonPageEncoder.scenes(of: $0, in: run) }
      let exported = (exhibit ?? pictures).map(\.json)
      #expect(exported.sorted() == driver.application.hostedParts.pictures.map(\.picture.json).sorted(), "page \(position + 1)")
    }
  }
}
