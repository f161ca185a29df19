import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// What there is to show, and how: the model that components draw from. It is read only.
@dynamicMemberLookup
struct Scene: Sendable {
  /// Everything beside the run that a picture depends on. Pictures are told apart by it, so whatever else components shall see belongs here.
  struct Circumstances: Hashable, Sendable {
    /// The node that is selected.
    var selectedNode: NodeID
    /// The message that is selected.
    var selectedMessage: MessageNumber?
    /// The characters that are drawn with.
    var glyphs = GlyphSet.unicode
    var names: MessageNames = .etcd
    /// Whether the user chose the message names.
    var prefersNames: Bool = false
    /// How much there is room for.
    var layout: ScreenLayout?
    /// Whether the component that draws has the keys.
    var isFocused = false
    /// Whether a room watches.
    var isPresented = false
    /// The message that is seen to travel, if one is.
    var travel: Travel?
    /// What has happened last in a cluster that runs, while the picture goes with it.
    var liveLines: [EventLine]?
    /// What the run is called, if it was opened by name.
    var title: String?
    /// The number that was typed before a key.
    var repeats: Int?
    /// How far a person has read in each lesson.
    var lessonProgress = LessonProgress()
    /// Whether a lesson plays on to its next text.
    var isReadingOn = false
    /// Whether it plays by itself.
    var isPlayingByItself = false
    /// Whether a lesson asks something that nobody has answered yet. What would answer it is covered then.
    var isQuestionOpen = false
  }

  /// The run with its cursor.
  let run: Run
  /// Which key does what; it stays the same as long as the screen does.
  let keys: KeyMap
  /// Everything else.
  @Boxed var circumstances: Circumstances
  private let sight: Sight?

  /// - Parameter sight: what is seen of the run, where that was computed already.
  init(run: Run, sight: Sight? = nil, selectedNode: NodeID, keys: KeyMap) {
    self.run = run
    self.sight = sight
    self.keys = keys
    circumstances = Circumstances(selectedNode: selectedNode)
  }

  subscript<Value>(dynamicMember path: WritableKeyPath<Circumstances, Value>) -> Value {
    get { circumstances[keyPath: path] }
    set { circumstances[keyPath: path] = newValue }
  }

  /// The pictures of the cluster at the cursor.
  var cluster: ClusterView { sight?.cluster ?? run.clusterView(indexes: 1...1) }

  var headline: Headline? { sight?.headline }

  /// The simulation's details, for the inspector and for commands. Computed on every call.
  var view: ClusterDetails { run.view(indexes: sight?.source.indexes ?? 1...1) }

  /// What a key answers that would give away the answer to a lesson's question; nil where none is open.
  func refusal(of action: Action) -> [Order]? {
    guard self.isQuestionOpen else { return nil }
    let text = "That would reveal the answer. Answer first, or press \(keys.name(of: .choose)) to see it."
    return [.say(Notice(text: text, kind: .information))]
  }
}
