import ClusterView
import Explanations
import Lessons
import Narration
import Raft
import Runs
import Simulation

/// What all modes share: the events, one playback, one selection and one notice. It knows nothing
/// of modes or panes, so its methods return what the rest of the screen should do.
struct Session: Sendable {
  var content: ScreenContent
  /// The state of the live cluster, or nil if the run isn't following one.
  @Boxed var live: LiveCluster?
  let title: String?
  /// The lesson or scenario of the course that is open, if any.
  var origin: RunSource?
  var file: SourceFile?
  /// The text of the open lesson, unless it is in the course.
  var lessonSource: String = ""
  /// Whether messages have the Raft paper's names until the user chooses others.
  var prefersPaperNames: Bool = false
  var progress = LessonProgress()
  /// Whether the progress has changed since it was last saved.
  var hasNewProgress: Bool = false
  var playback = Playback()
  var selection: Selection
  @Boxed var followed: FollowedRequest?
  var marks: [Character: Bookmark] = [:]
  var eventSearch = EventSearch()
  /// The branch whose matches the search remembers.
  var searchedBranch: Branch.ID?
  /// The feedback for the last key press.
  var notice: Notice?
  /// A warning about the whole run, shown whenever there is no other notice.
  let standingNotice: Notice?
  /// Why the copy of a place could not be written. It too is shown whenever there is no other notice.
  var copyWarning: Notice?
  /// The newer copy that a notice has offered, with that notice's text.
  var offer: (path: String, text: String)?
  var preferences: Preferences
  var presenter = Presenter()

  init(_ source: any EventSource, _ preferences: Preferences, title: String?) {
    content = ScreenContent(source, keys: preferences.keyMap)
    self.preferences = preferences
    self.title = title
    let warning = source.run.flatMap { GivenWarning($0.settings) }
    standingNotice = warning.map { Notice(text: "Warning: \($0.summary).", kind: .problem) }
    // The fast track only speeds up proposals that are made at a follower.
    let follower = source.nodeIDs.first { $0 != source.run?.leaderID }
    selection = Selection(node: source.subject?.node ?? follower ?? 1)
    guard source.run?.isLive == true else { return }
    let text = "Press \(keys.name(of: .back)) to go back in time while the cluster runs, and \(keys.name(of: .end)) to return."
    notice = Notice(text: text, kind: .information)
  }

  /// Don't keep the result while the run changes, because that would force a copy of the run.
  var source: any EventSource { content.source(names: names, liveHistory: live?.history) }
  /// Nil if the source is read-only.
  var run: Run? { content.simulation?.run.using(names) }
  var trace: TraceSource? { content.readOnly.flatMap { $0 as? TraceSource } }
  var isReadOnly: Bool { content.readOnly != nil }
  var bookmark: Bookmark { content.simulation?.run.bookmark ?? source.bookmark }
  var cursor: Int { bookmark.event }
  var keys: KeyMap { preferences.keyMap }

  var script: ScenarioScript? { content.simulation?.script }
  var isTalk: Bool { content.simulation?.isTalk == true }
  var isChanged: Bool { content.simulation?.isChanged == true }

  /// A stage defaults to the Raft paper's names for messages, which readers are more likely to know.
  var names: MessageNames {
    let isForNewcomers = prefersPaperNames || (preferences.prefersStage && !isReadOnly)
    return preferences.messageNames ?? (isForNewcomers ? .paper : .etcd)
  }

  /// An audience is not shown the commands behind the keys.
  var shownNotice: Notice? {
    let isHidden = !presenter.viewer.echoesCommands && notice?.kind == .command
    return (isHidden ? nil : notice) ?? copyWarning ?? standingNotice
  }

  /// The session as it is drawn: while a step is animated, with the run as it was before the step.
  var beforeMotion: Session {
    var shown = self
    guard let before = playback.motion?.before else { return shown }
    shown.content.simulation?.run = before.run
    shown.content.simulation?.script = before.script
    return shown
  }

  /// Takes over the user's settings and progress from the session that was shown before.
  mutating func inheritSettings(from earlier: Session) {
    copyWarning = earlier.copyWarning
    playback.isAnimated = earlier.playback.isAnimated
    preferences = earlier.preferences
    progress.add(earlier.progress)
    hasNewProgress = earlier.hasNewProgress
  }

  mutating func changeNames() -> [ScreenAction] {
    preferences.messageNames = names == .paper ? .etcd : .paper
    searchedBranch = nil
    let origin = names == .paper ? "the Raft paper" : "etcd/raft"
    return [.inform("Message names now follow \(origin) (for example, \(names.name(of: .append))).")]
  }

  /// Why an action is not available, if the source is read-only and lacks it.
  func refusal(of action: Action) -> [ScreenAction]? {
    guard isReadOnly, let text = keys.binding(of: action).flatMap(source.traits.refusal) else { return nil }
    return [.problem(text)]
  }

  /// The part of the render context that is the same in every mode.
  func context(_ viewModel: CachedViewModel?, keys: KeyMap) -> RenderContext {
    let source = source
    var context = RenderContext(source, viewModel: viewModel, selectedNode: selection.node, keys: keys)
    context.course = preferences.course
    context.stepNews = playback.news.at(source.bookmark)
    context.followed = followed
    context.script = script
    context.isTalk = isTalk
    context.stepStart = playback.news.start(at: source.bookmark)
    context.ui.changesStart = context.stepStart ?? source.bookmark.event - 1
    context.ui.names = names
    context.ui.prefersNames = preferences.messageNames != nil
    context.ui.title = title
    context.ui.lessonProgress = progress
    context.earlierPlaces = preferences.earlierPlaces
    context.ui.newestPlace = preferences.earlierPlaces.first?.label
    context.ui.viewer = presenter.viewer
    context.ui.isPlaying = playback.isRunning || playback.autoplay.isOn
    context.ui.isAnimated = playback.isAnimated
    context.ui.playedFrom = playback.scene(at: source.bookmark)?.start
    context.ui.restProgress = playback.scene(at: source.bookmark)?.restProgress ?? 1
    if let message = source.subject?.message { context.ui.highlights = [.message(message)] }
    if let followed, let run = source.run { context.ui.highlights = Set(followed.cells(in: run)) }
    if let live, let run = source.run, run.isAtLiveHead {
      context.ui.liveLines = live.lines
      context.ui.trackChoices = live.state.trackChoices(in: run, startingWith: selection.node)
    }
    return context
  }
}
