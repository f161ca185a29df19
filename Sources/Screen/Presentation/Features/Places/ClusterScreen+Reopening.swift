import Lessons
import Narration
import Raft
import Runs
import Simulation

// Reopening the copy of a place.
extension ClusterScreen {
  /// Opens a copy over the current place. If its lesson or talk no longer has the same events, the run opens without the text.
  ///
  /// - Returns: False, with a notice, if it could not be opened.
  @discardableResult
  package mutating func reopen(_ text: String, from file: String) -> Bool {
    if let refusal = session.refusalToReplace {
      dispatch(refusal)
      return false
    }
    guard let copy = PlaceCopy(stored: text), reopen(copy) else {
      dispatch(.problem(Self.damage(inCopy: file)))
      return false
    }
    // A terminal goes on with the file. The web page stores a copy of its own.
    if !isHosted { keeper.kept = wantedVersions }
    dispatch(.inform("Reopened \(copy.label)."))
    return true
  }

  private mutating func reopen(_ copy: PlaceCopy) -> Bool {
    if !copy.items.isEmpty { return reopenLecture(copy) }
    guard var run = copy.run else { return false }
    if reopenLesson(of: copy, with: run) { return true }
    let script: ScenarioScript?
    do { script = try copy.script(in: &run) } catch { return false }
    reopenRun(of: copy, run, script)
    return true
  }

  private mutating func reopenLecture(_ copy: PlaceCopy) -> Bool {
    var items: [ClusterScreen] = []
    for text in copy.items {
      var item = ClusterScreen(SimulationSource(Run(settings: ClusterSettings())), session.preferences, title: nil)
      item.session.presenter = Presenter(isOn: true)
      guard let own = PlaceCopy(text: text), own.items.isEmpty, item.reopen(own) else { return false }
      items.append(item.withoutPlacesBehind)
    }
    guard items.indices.contains(copy.currentItem) else { return false }
    let lecture = ClusterScreen(lectureParts: items, showing: copy.currentItem)
    open(place: lecture, origin: lecture.origin)
    session.presenter = lecture.session.presenter
    modes = lecture.modes
    return true
  }

  package static func damage(inCopy file: String) -> String { "\(file): is damaged, or from a later release; expected the copy of a place" }

  private mutating func reopenLesson(of copy: PlaceCopy, with run: Run) -> Bool {
    var item: Course.Item?
    if case .lesson(let name)? = copy.origin { item = course.item(.lesson, named: name) }
    guard let source = copy.lessonSource.isEmpty ? item?.text : copy.lessonSource else { return false }
    guard var lesson = try? Lesson.parse(source, file: "copy", rules: .ofUnmarkedFiles) else { return false }
    // A built-in lesson has newer rules after an upgrade.
    lesson.settings.rules = run.mainSettings.rules
    guard let playback = try? LessonPlayback(lesson, file: "copy"), run.begins(like: playback.run) else { return false }
    open(place: ClusterScreen(lesson: playback, item, session.preferences), origin: copy.origin)
    session.lessonSource = copy.lessonSource
    resume(run, lessonStop: copy.page?.position ?? 0)
    return true
  }

  private mutating func reopenRun(of copy: PlaceCopy, _ run: Run, _ script: ScenarioScript?) {
    var origin: RunSource?
    if case .scenario? = copy.origin { origin = copy.origin }
    open(run: run, title: copy.title, origin: origin)
    session.playback.news.open(run)
    resume(script, of: copy, slide: copy.page?.position, isChanged: copy.isChanged)
  }

  /// Gives the run of an earlier visit the script that was stored with it. Returns false if that is damaged.
  ///
  /// - Parameters:
  ///   - opened: The scenario that the place was opened from. Releases up to 0.12 stored only its name.
  ///   - slide: Nil if no talk was being presented.
  package mutating func resumeScript(of copy: PlaceCopy, opened: ScenarioScript?, slide: Int?, isChanged: Bool) -> Bool {
    guard var run = session.run else { return false }
    let script: ScenarioScript?
    do { script = try copy.script(in: &run, opened: opened) } catch { return false }
    session.content.simulation?.run = run
    resume(script, of: copy, slide: slide, isChanged: isChanged)
    return true
  }

  private mutating func resume(_ script: ScenarioScript?, of copy: PlaceCopy, slide: Int?, isChanged: Bool) {
    session.file = copy.file
    session.content.simulation?.open(script)
    session.content.simulation?.isScriptEdited = copy.script?.isEdited == true
    if isChanged { markChanged() }
    let place = session.bookmark
    let presenter = session.presenter
    if slide != nil { session.presenter = Presenter(isOn: true, endsWithRun: !presenter.isOn || presenter.endsWithRun) }
    restartTalk()
    if let slide, talk != nil { show(stop: slide) } else { session.presenter = presenter }
    // A talk begins on a slide, but the speaker may have been on a detour.
    if session.bookmark != place { position = (place.branch, place.event) }
    if let draft = copy.draft { open(PromptOverlay(resuming: draft)) }
  }
}

extension Run {
  /// Whether the main branch has the same settings as another run's, and starts with its events.
  fileprivate func begins(like other: Run) -> Bool {
    mainSettings == other.mainSettings && branches[0].inputs.starts(with: other.branches[0].inputs)
  }
}
