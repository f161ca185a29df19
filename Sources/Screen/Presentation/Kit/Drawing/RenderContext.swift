import ClusterView
import ClusterViewBuilder
import Explanations
import Lessons
import Narration
import Pictures
import Races
import Raft
import Runs
import Simulation
import TerminalUI

/// The read-only state that components draw from.
struct RenderContext: Sendable {
  /// Everything other than the source that affects drawing. It is part of the cache key, so any new state that components read belongs here.
  struct UIState: Hashable, Sendable {
    var selectedNode: NodeID
    var selectedMessage: MessageNumber?
    /// Whether the board marks the selected message.
    var marksMessage: Bool = false
    /// The news that the headline tells.
    var subject: NewsItem?
    /// The pictures show what has changed after this event.
    var changesStart: Int = .max
    /// The last index that the logs show, if the user has scrolled them.
    var scrolledIndex: LogIndex?
    var glyphs = GlyphSet.unicode
    var names: MessageNames = .etcd
    /// Whether the user explicitly chose a naming scheme for message types.
    var prefersNames: Bool = false
    var layout: ScreenLayout?
    /// Whether the component being drawn has the focus.
    var isFocused = false
    var viewer: ViewerTraits = .user
    /// False on a talk's slide and in an exported picture.
    var showsKeyHints: Bool = true
    /// Whether messages move between events.
    var isAnimated = false
    /// The simulated time to draw while messages move. Nil for a still picture of the current event.
    var time: UInt64?
    /// The event from which the run has played to this one. Nil if the cursor came here in another way.
    var playedFrom: Int?
    /// Descriptions of a live cluster's latest events. Set only while the screen is following the cluster.
    var liveLines: [EventLine]?
    /// One line per follower of a live cluster, saying whether it proposes on the fast or the classic track, and why.
    var trackChoices: [String] = []
    /// The run's title, if it was opened by name.
    var title: String?
    /// The label of the earlier work that the first screen offers.
    var newestPlace: String?
    /// Where the quit key leads, such as `slide 13`. Nil if it quits.
    var placeBehind: String?
    /// The user's progress in each lesson.
    var lessonProgress = LessonProgress()
    /// Whether the run is playing, or autoplay is on.
    var isPlaying = false
    /// Whether a lesson question is unanswered. Anything that would reveal the answer is hidden until then.
    var isQuestionOpen = false
    /// Also true after a step back from that question, when a forecast would still reveal the answer.
    var hasQuestionAhead: Bool = false
    var isInExercise: Bool = false
    /// Whether the reader has selected a node on the lesson's current page.
    var hasSelectedNode: Bool = false
    /// The screen elements that the lesson's text refers to.
    var highlights: Set<Highlight> = []
    /// Nil outside a lesson's stage.
    var stage: StageLook?
    /// Whether a web page paints the pictures.
    var paintsVectors: Bool = false
    /// Whether it also shows the words and the buttons of free play.
    var isOnPlayStage: Bool = false
    /// The figures that the stage states under the cluster.
    var readouts: PageReadouts?
    /// How far the tokens have glided toward their resting places since simulated time stopped, from 0 to 1.
    var restProgress: Double = 1
  }

  let source: any EventSource
  let keys: KeyMap
  var course = Course()
  @Boxed var ui: UIState
  private let viewModel: CachedViewModel?
  /// The news of the step that led to the current event, if the screen knows that step.
  var stepNews: News?
  /// The event after which that step began.
  var stepStart: Int?
  /// The highest index that the last frame showed.
  var lastDrawnIndex: LogIndex?
  /// Whether a number before the key has named the selected node.
  var isNodeNamed: Bool = false
  /// Whether the key stands for a button. Nothing is typed after one, so it need not ask for a value.
  var isButton: Bool = false
  /// The newest first.
  /// The script that the run was made from, if any.
  @Boxed var script: ScenarioScript?
  /// Whether that is a talk, which a detour does not change.
  var isTalk: Bool = false
  /// The lines of the slide that is showing.
  var slideLines: ScenarioScript.SlideLines?
  var earlierPlaces: [EarlierPlace] = []
  var followed: FollowedRequest?
  var answeredResults = AnsweredResults()
  var backgroundRace = BackgroundRace()

  /// Creates a context with the default UI state.
  ///
  /// - Parameter viewModel: The source's view model, if it has already been computed.
  init(_ source: any EventSource, viewModel: CachedViewModel? = nil, selectedNode: NodeID, keys: KeyMap) {
    self.source = source
    self.viewModel = viewModel
    self.keys = keys
    ui = UIState(selectedNode: selectedNode)
  }

  /// The view model of the cluster at the current event.
  var cluster: ClusterView { viewModel?.cluster ?? source.clusterView(indexes: 1...1, messagesFrom: nil) }

  /// The hint of the key that returns from a detour.
  var wayBack: KeyHintSpec? { ui.placeBehind.map { KeyHintSpec(.leave, label: "back to \($0)") } }

  /// The number of the current event.
  var cursor: Int { source.bookmark.event }

  /// Nil at the start of a run, and for a source that is not simulated.
  var news: News? { stepNews ?? source.run?.latestNews }

  var headline: Headline? { stepNews?.headline ?? source.headline }

  /// In a lesson, calls each message what its arrow calls it, unless the user has chosen the names.
  func namingAsPictures(_ text: String) -> String {
    guard ui.stage?.traits.prefersPaperNames == true, !ui.prefersNames, let run = source.run else { return text }
    return PictureNames(for: run.settings).applied(to: text)
  }

  /// The figures that a lesson's page states under the cluster.
  var readouts: [String] { source.run.flatMap { ui.readouts?.lines(in: $0) } ?? [] }

  /// While a lesson question is unanswered, returns a notice that refuses `action` because it would reveal the answer. Otherwise, returns
  /// nil.
  func refusal(of action: Action) -> [ScreenAction]? {
    guard ui.hasQuestionAhead else { return nil }
    let text = "That would reveal the answer. Guess first, or press \(keys.name(of: .choose)) to see it."
    return [.showNotice(Notice(text: text, kind: .information))]
  }
}
