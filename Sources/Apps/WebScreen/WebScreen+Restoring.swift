import Lessons
import Presentation
import Raft
import Runs
import Simulation

extension WebScreen {
  /// Tells the page what has been added to the run, so that a reload or a trap loses nothing.
  mutating func recordWork() {
    if var writer = work?.writer, work?.replacementCount == screen.replacementCount, let lines = screen.newLines(for: &writer) {
      work?.writer = writer
      if !lines.isEmpty { effects.append(.moreWork(lines)) }
      return
    }
    var writer = CopyWriter(knownCount: screen.lessonEventCount)
    // A trace has no work of its own, but the places under it must outlast a reload.
    effects.append(.newWork((screen.newLines(for: &writer) ?? "") + PlaceCopy.lines(behind: screen.textsBehind)))
    work = (writer, screen.replacementCount)
  }

  private static let damage = PageProblem("the stored session is damaged")

  /// Returns to a place. For a trace, the page opens the trace's files first.
  mutating func restore(_ place: Place, work text: String) throws(PageProblem) {
    guard let copy = PlaceCopy(text: text) else { throw Self.damage }
    let trace: ClusterScreen? = place.kind == .trace ? screen.withoutPlacesBehind : nil
    let hasPlacesBehind: Bool = restoreOtherPlaces(of: copy)
    if let trace, hasPlacesBehind, trace.isReadOnly { screen.open(place: trace, origin: nil) }
    try restoreRun(at: place, copy)
    if !hasPlacesBehind { screen.closePlacesBehind() }
    work = nil
    newestPlaceID = screen.placeIDs.last ?? 0
    effects.append(.restored)
    do { try screen.reopenRace(linkEnding: place.race) } catch { throw PageProblem(error.description) }
  }

  private mutating func restoreRun(at place: Place, _ copy: PlaceCopy) throws(PageProblem) {
    switch place.kind {
    case .welcome: show(.welcome)
    case .trace:
      guard screen.isReadOnly else { throw PageProblem("\(place.title): the page could not keep this trace; open it again") }
      screen.position = (place.branch, place.event)
    case .lesson:
      guard screen.course.item(.lesson, named: place.name) != nil else {
        throw PageProblem("\(place.name): the page could not keep this lesson; open its file again")
      }
      show(.lesson(name: place.name, rules: WorkLog.rules(ofWorkIn: copy.work)))
      resumeLesson(with: try run(of: copy, at: place, lesson: screen.lessonRun), at: place)
    case .run, .scenario:
      let run: Run = try run(of: copy, at: place, lesson: nil)
      show(.run(Start(run: run, title: place.title.isEmpty ? nil : place.title), origin: place.kind == .run ? nil : .scenario(place.name)))
      screen.resume(run, lessonStop: 0)
      var opened: ScenarioScript?
      if !copy.hasScript { opened = place.kind == .run ? repetition(titled: place.title, of: run) : script(named: place.name, of: run) }
      let isPresenting: Bool = place.slideBranch != nil || (!place.isOutsideTalk && (place.lessonStop > 0 || opened?.isTalk == true))
      guard screen.resumeScript(of: copy, opened: opened, slide: isPresenting ? place.lessonStop : nil, isChanged: place.isChanged) else {
        throw Self.damage
      }
    }
  }

  /// Releases up to 0.12 stored no script. Nil if the scenario has changed since the run was stored.
  private func script(named name: String, of run: Run) -> ScenarioScript? {
    guard let start = start(ofScenario: name, rules: run.mainSettings.rules) else { return nil }
    return run.branches[0].inputs.starts(with: start.run.branches[0].inputs) ? start.script : nil
  }

  /// The second part of a rule's talk, if the run is one. That part has the talk's title, but no name of its own.
  private func repetition(titled title: String, of run: Run) -> ScenarioScript? {
    guard let talk = RuleTalk.all.first(where: { $0.scenario.title == title }) else { return nil }
    guard case .off(let scenario)? = start(ofScenario: talk.scenario.name, rules: run.mainSettings.rules)?.script?.rulePart else {
      return nil
    }
    let start = Start(scenario: scenario, file: title)
    guard run.mainSettings == start.run.mainSettings else { return nil }
    return run.branches[0].inputs.starts(with: start.run.branches[0].inputs) ? start.script : nil
  }

  private func start(ofScenario name: String, rules: Release) -> Start? {
    guard let item = screen.course.item(.scenario, named: name),
      var scenario = try? Scenario.parse(item.text, file: item.file, rules: .ofUnmarkedFiles)
    else {
      return nil
    }
    scenario.settings.rules = rules
    return Start(scenario: scenario, file: item.file)
  }

  /// If the lesson may have been cut into other pages since the place was stored, the page is found by its event.
  private mutating func resumeLesson(with run: Run, at place: Place) {
    if place.lessonEventCount == screen.lessonEventCount { return screen.resume(run, lessonStop: place.lessonStop) }
    let lastLessonEvent = min(run.cursor, screen.lessonEventCount, run.eventCountFromMain)
    screen.show(stop: place.lessonStop)
    if screen.position.event != lastLessonEvent { screen.show(event: lastLessonEvent) }
    let stop = screen.lessonStop ?? 0
    screen.resume(run, lessonStop: stop)
    let wasReading = run.branch == 0 && run.cursor == lastLessonEvent
    if wasReading { screen.show(stop: stop) }
  }

  private func run(of copy: PlaceCopy, at place: Place, lesson: Run?) throws(PageProblem) -> Run {
    guard var run: Run = WorkLog.run(from: copy.work, lesson: lesson) else { throw Self.damage }
    run.checkout(place.branch, at: place.event)
    return run
  }
}
