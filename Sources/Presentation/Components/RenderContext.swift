import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import RaftTraces
import TerminalUI

/// The read-only state that components draw from.
@dynamicMemberLookup
struct RenderContext: Sendable {
  /// Everything other than the run that affects drawing. It is part of the cache key, so any new state that components read belongs here.
  struct UIState: Hashable, Sendable {
    var selectedNode: NodeID
    var selectedMessage: MessageNumber?
    var glyphs = GlyphSet.unicode
    var names: MessageNames = .etcd
    /// Whether the user explicitly chose a naming scheme for message types.
    var prefersNames: Bool = false
    var layout: ScreenLayout?
    /// Whether the component being drawn has the focus.
    var isFocused = false
    /// Whether presenter mode is on.
    var isPresented = false
    /// The message that is being animated, if any.
    var travel: MessagePosition?
    /// Descriptions of a live cluster's latest events. Set only while the screen is following the cluster.
    var liveLines: [EventLine]?
    /// One line per follower of a live cluster, saying whether it proposes on the fast or the classic track, and why.
    var trackChoices: [String] = []
    /// The run's title, if it was opened by name.
    var title: String?
    /// The repeat count that was typed before the key.
    var repeats: Int?
    /// The user's progress in each lesson.
    var lessonProgress = LessonProgress()
    /// Whether a lesson is playing the events that lead to its next page.
    var isLessonPlaying = false
    /// Whether autoplay is on.
    var isAutoplayOn = false
    /// Whether a lesson question is unanswered. Anything that would reveal the answer is hidden until then.
    var isQuestionOpen = false
    /// The screen elements that the lesson's text refers to.
    var highlights: Set<Highlight> = []
  }

  /// A trace imported from another Raft implementation, and the position in it that is being shown.
  struct Trace: Sendable {
    let run: TraceRun
    let step: Int
    let view: ClusterView
  }

  let run: Run
  /// An imported trace to show instead of the simulation. If it is set, `run` is empty.
  @Boxed var trace: Trace? = nil
  /// The key bindings, which never change during the screen's lifetime.
  let keys: KeyMap
  @Boxed var uiState: UIState
  private let viewModel: CachedViewModel?

  /// Creates a context with the default UI state.
  ///
  /// - Parameter viewModel: The run's view model, if it has already been computed.
  init(run: Run, viewModel: CachedViewModel? = nil, selectedNode: NodeID, keys: KeyMap) {
    self.run = run
    self.viewModel = viewModel
    self.keys = keys
    uiState = UIState(selectedNode: selectedNode)
  }

  subscript<Value>(dynamicMember path: WritableKeyPath<UIState, Value>) -> Value {
    get { uiState[keyPath: path] }
    set { uiState[keyPath: path] = newValue }
  }

  /// The view model of the cluster at the cursor.
  var cluster: ClusterView { trace?.view ?? viewModel?.cluster ?? run.clusterView(indexes: 1...1) }

  /// The number of the current event.
  var cursor: Int { trace?.step ?? run.cursor }

  var headline: Headline? { viewModel?.headline }

  /// Builds the inspector's contents for the selected node and message. The result is not cached.
  func inspector(isBrief: Bool) -> InspectorView {
    if let trace { return trace.run.inspector(at: trace.step, node: self.selectedNode, message: self.selectedMessage) }
    return run.inspectorView(node: self.selectedNode, message: self.selectedMessage, in: cluster, isBrief: isBrief)
  }

  /// The detailed state of the simulated cluster, used to build commands. The result is not cached.
  var view: ClusterDetails { run.view(indexes: viewModel?.source.indexes ?? 1...1) }

  /// While a lesson question is unanswered, returns a notice that refuses `action` because it would reveal the answer. Otherwise, returns
  /// nil.
  func refusal(of action: Action) -> [ScreenAction]? {
    guard self.isQuestionOpen else { return nil }
    let text = "That would reveal the answer. Guess first, or press \(keys.name(of: .choose)) to see it."
    return [.showNotice(Notice(text: text, kind: .information))]
  }
}
