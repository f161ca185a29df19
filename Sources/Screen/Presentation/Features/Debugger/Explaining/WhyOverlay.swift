import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// The view that answers "why?". Its tabs are the subjects: requests, nodes and indexes, each with its ``Account``, and then an event.
struct WhyOverlay: TextDialog {
  /// Where a key opens the view.
  private enum Part {
    /// Every step of the followed request, and then where it stands.
    case life(LifeSteps, Account)
    /// Where a subject stands, after its latest steps.
    case standing(Account)
    case event(EventAnswer)
  }

  static let place: String = "the answer to why"
  static let allKeyHints: [KeyHintSpec] = subjectKeyHints + LifeSteps.keyHints + EventAnswer.allKeyHints
  private static let subjectKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.nextPane, label: "next subject"), KeyHintSpec(.previousPane, label: "previous subject", place: .help),
  ]

  let shape: DialogShape
  var cursor = ListCursor()
  private var part: Part
  /// The tabs before that of the event.
  private var subjects: [Account.Subject] = []
  private var names: [String] = []
  /// Nil for the event. Each account takes a search, so the others wait until they are selected.
  private var subject: Account.Subject?
  /// Whether the user has picked the subject. Until then, the most pressing one is shown.
  private var hasChosen: Bool = true
  /// What the answer was made for.
  private var asked: (place: Bookmark, node: NodeID, newsEvent: Int?)

  // MARK: Opening

  private init(_ part: Part, of subject: Account.Subject?, in run: Run, _ context: RenderContext) {
    // The following lasts for as long as its slot is open.
    shape = .view(context.followed == nil ? .explanation : .life, height: 13)
    self.part = part
    self.subject = subject
    asked = (run.bookmark, context.ui.selectedNode, context.news?.lead.event)
    listSubjects(in: run, context)
  }

  init(about subject: Account.Subject, in run: Run, _ context: RenderContext) {
    self.init(.standing(Account(of: subject, in: run)), of: subject, in: run, context)
  }

  init(aboutMostPressingIn run: Run, _ context: RenderContext) {
    self.init(about: Self.openSubjects(in: run, context)[0], in: run, context)
    hasChosen = false
  }

  init(lifeOf request: RequestLife.ID, in run: Run, _ context: RenderContext) {
    self.init(.life(LifeSteps(), Account(of: .request(request), in: run)), of: .request(request), in: run, context)
  }

  static func open(at event: Int, in run: Run, _ context: RenderContext) -> [ScreenAction] {
    if event > run.cursor, let refusal = context.refusal(of: .why) { return refusal }
    let answer = EventAnswer(event, of: run)
    guard !answer.isEmpty else { return [.problem(EventAnswer.startText(context.keys))] }
    return [.open(WhyOverlay(.event(answer), of: nil, in: run, context))]
  }

  private static func openSubjects(in run: Run, _ context: RenderContext) -> [Account.Subject] {
    run.whySubjects(about: context.ui.selectedNode, following: context.followed?.life.id)
  }

  private mutating func listSubjects(in run: Run, _ context: RenderContext) {
    subjects = context.refusal(of: .whyNot) == nil ? Self.openSubjects(in: run, context) : []
    if let subject, !subjects.contains(subject) { subjects.insert(subject, at: 0) }
    names = subjects.map(run.name)
    asked = (run.bookmark, context.ui.selectedNode, context.news?.lead.event)
  }

  // MARK: Keeping up with the run

  mutating func follow(_ context: RenderContext) {
    guard let run = context.source.run else { return }
    if case .event(var answer) = part {
      answer.follow(run, context)
      part = .event(answer)
    }
    let hasNewNode: Bool = asked.node != context.ui.selectedNode
    // A search for every tick and heartbeat would stall a run that is playing.
    let isQuiet: Bool = (context.ui.isPlaying || run.isAtLiveHead) && asked.newsEvent == context.news?.lead.event
    guard hasNewNode || (run.bookmark != asked.place && !isQuiet) else { return }
    switch (part, subject) {
    case (.standing(let account), let former?):
      let open: [Account.Subject] = Self.openSubjects(in: run, context)
      // The view stays with a goal that has just been reached, so that the user sees it happen.
      let isAwaited: Bool = account.diagnosis?.hasHappened == false && run.cursor > asked.place.event
      let isWanted: Bool =
        switch former {
        case _ where open.contains(former): hasChosen
        case .request(let id): (hasChosen || isAwaited) && run.cluster.requestHistory.records.contains { $0.event == id }
        case .goal: isAwaited
        }
      let stays: Bool = isWanted && !hasNewNode
      subject = stays ? former : open[0]
      hasChosen = hasChosen && stays
      part = .standing(Account(of: stays ? former : open[0], in: run))
      cursor.offset = 0
    case (.life(let steps, _), let request?): part = .life(steps, Account(of: request, in: run))
    default: break
    }
    listSubjects(in: run, context)
  }

  mutating func fit(to room: Size, over screen: () -> CellBuffer, _ context: RenderContext) {
    guard case .life(var steps, let account) = part else { return }
    steps.reveal(context)
    part = .life(steps, account)
  }

  // MARK: Keys

  private var tabCount: Int { subjects.count + 1 }
  private var selectedTab: Int { subject.flatMap(subjects.firstIndex) ?? subjects.count }

  var keyHints: [KeyHintSpec] {
    switch part {
    case .life: LifeSteps.keyHints + Self.subjectKeyHints.map(Self.onBar)
    case .event(let answer): answer.keyHints + Self.subjectKeyHints.map(Self.onBar) + KeyHintSpec.view(openedBy: .why)
    case .standing(let account):
      Self.subjectKeyHints + [KeyHintSpec(.choose, label: "do it", place: account.advice == nil ? .help : .everywhere)]
        + [KeyHintSpec.rows("scroll", place: .help)] + KeyHintSpec.view(openedBy: .whyNot)
    }
  }

  /// For a part whose own keys fill the frame.
  private static func onBar(_ hint: KeyHintSpec) -> KeyHintSpec {
    var hint = hint
    if hint.place != .help { hint.place = .bar }
    return hint
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard let run = context.source.run else { return nil }
    switch (press.action, part) {
    case (.nextPane, _): return select(tab: (selectedTab + 1) % tabCount, in: run, context)
    case (.previousPane, _): return select(tab: (selectedTab + tabCount - 1) % tabCount, in: run, context)
    case (.choose, .life): return LifeSteps.goingToLongestWait(context)
    case (_, .life): return nil
    case (.close, _), (.why, _), (.whyNot, _):
      // Only closing the life ends the following.
      guard let request = context.followed?.life.id else { return nil }
      self = WhyOverlay(lifeOf: request, in: run, context)
      return []
    case (.choose, .standing(let account)):
      let current: Account? = run.bookmark == asked.place ? account : subject.map { Account(of: $0, in: run) }
      return current?.advice.map { [.pause, .followAdvice($0)] } ?? [.problem("There are no commands to run.")]
    case (_, .standing): return nil
    case (_, .event(var answer)):
      defer { part = .event(answer) }
      let actions: [ScreenAction]? = answer.handle(press, in: run)
      if actions != nil { cursor.offset = 0 }
      return actions
    }
  }

  /// The choices of a part are numbered after the tabs.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard case .choice(let choice) = target, let run = context.source.run else { return [] }
    if choice < tabCount { return select(tab: choice, in: run, context) }
    switch part {
    case .life: return [.pause, .reach(choice - tabCount)]
    case .standing: return []
    case .event(var answer):
      defer { part = .event(answer) }
      return answer.click(row: choice - tabCount, in: run)
    }
  }

  private mutating func select(tab: Int, in run: Run, _ context: RenderContext) -> [ScreenAction] {
    subject = tab < subjects.count ? subjects[tab] : nil
    part = subject.map { .standing(Account(of: $0, in: run)) } ?? .event(EventAnswer(EventAnswer.subject(context), of: run))
    hasChosen = true
    cursor.offset = 0
    return []
  }

  // MARK: Content

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let age: String = context.source.bookmark == asked.place ? "" : ", as of event \(asked.place.event)"
    var content: DialogContent
    switch part {
    case .event(let answer): content = answer.content(firstChoice: tabCount, context)
    case .life(let steps, let account):
      content = steps.content(in: room, firstChoice: tabCount, context)
      // Only the steps keep up with every event of a run that is playing.
      if context.ui.isPlaying { break }
      let endsWithCurrentStatus: Bool = context.followed?.life.pending != nil && context.source.run?.isAtHead == true
      content.body = content.body.dropLast(endsWithCurrentStatus ? 1 : 0) + [.blank] + account.standingLines(width: room.width)
    case .standing(let account):
      let lines: [DialogLine] = account.pastLines + account.standingLines(width: room.width) + account.evidenceLines
      content = DialogContent(title: account.title + age, body: lines, buttons: account.advice == nil ? [] : [(.choose, "Do it")])
    }
    // On the web page's stage each tab takes a line, which would push the answer down.
    if context.ui.paintsVectors { content.footer.append(tabs) } else { content.header.insert(tabs, at: 0) }
    return content
  }

  private var tabs: DialogLine {
    var line = DialogLine(kind: .tabs(selected: selectedTab))
    for (position, name) in (names + ["event"]).enumerated() {
      let style = position == selectedTab ? Style(.tabActive, [.bold, .reverse]) : Style(.tab)
      line.append(link: StyledText(" \(name) ", style), to: .choice(position))
    }
    return line
  }
}
