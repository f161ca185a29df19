import ClusterView
import Pictures
import TerminalUI

extension ScreenLayout {
  /// What the places of the panes depend on.
  struct Requirements {
    let size: Size
    let nodeCount: Int
    /// The minimum height of the logs pane.
    var logRows: Int
    /// The pane to show in the largest area below the logs.
    let lowerPane: Pane
    let focusedPane: Pane
    /// Whether the logs have a note about the membership.
    let hasMembershipNote: Bool
    /// The number of values or candidates that compete in the tally.
    let tallyOptionCount: Int
    var hasResults: Bool
    let isPresenting: Bool
    let enlargesMessages: Bool
    let showsWelcome: Bool
    let canStackPanes: Bool
    /// The pane that fills the screen, if the source has only one.
    let onlyPane: Pane?
    /// The height that the results ask for beyond their usual share.
    let resultRows: Int

    init(_ input: FrameInput) {
      let view = input.context.cluster
      let focus = input.focus
      size = input.size
      nodeCount = view.nodes.count
      logRows = LogsDrawing.height(for: view)
      lowerPane = input.hasDockedDialog && focus.lowerPane == .results ? .messages : focus.lowerPane
      focusedPane = focus.pane
      hasMembershipNote = view.membership != nil
      tallyOptionCount = VotesDrawing(view: view, glyphs: input.glyphs).contestantCount
      hasResults = focus.hasResults
      isPresenting = input.session.presenter.isOn
      enlargesMessages = focus.enlargesMessages
      showsWelcome = focus.showsWelcome
      canStackPanes = ScreenLayout.canStackPanes(in: input.session)
      onlyPane = input.context.source.traits.panes.count == 1 ? focus.pane : nil
      resultRows = ResultsPane.preferredHeight(requestCount: view.requestCount)
    }

    /// The height of sparse logs: the nodes, a header and the frame, and three narrow lines for a note.
    var sparseLogRows: Int { nodeCount + 3 + (hasMembershipNote ? 3 : 0) }
  }

  /// The preferred minimum height of the pane below the logs: its frame, a header and six rows of messages.
  private static let lowerPaneRows: Int = 9
  /// The height of the results, with their frame, on the smallest screen: in free play, beside the messages, and for an audience.
  private static let resultRowsMin: (overview: Int, withMessages: Int, presented: Int) = (6, 4, 8)
  /// The least height of a tally that has no header.
  private static let briefTallyRows: Int = 4

  init(panes needs: Requirements) {
    self.init()
    let size = needs.size
    kind = Kind(size, isPresenting: needs.isPresenting)
    var free: Rect = Rect(size)
    if let pane = needs.onlyPane {
      if size.holds(Size(width: 31, height: 9)) { (hints, notice) = (free.takeBottom(1), free.takeBottom(1)) }
      (kind, self[pane]) = (.single, free)
      return
    }
    status = free.takeTop(1)
    if kind == .tiny {
      notice = free.takeBottom(1)
      self[.logs] = free
      return
    }
    hints = free.takeBottom(1)
    notice = free.takeBottom(1)
    if needs.isPresenting { banner = free.takeTop(size.height >= 30 ? 3 : 1) }
    if needs.enlargesMessages {
      timeline = free.takeBottom(1)
      headline = free.takeBottom(2)
      (self[.messages], lower) = (free, free)
      return
    }
    // Cap the height of the logs, so that a very large cluster still leaves room for the messages. The logs then scroll.
    lowerPanes = Pane.lower(hasResults: needs.hasResults)
    var needs: Requirements = needs
    needs.logRows = min(needs.logRows, free.height - (kind == .compact || isSmallStage ? 7 : 13))
    switch kind {
    case .compact where needs.lowerPane == .results: arrangeOverview(free, needs)
    case .compact: arrangeCompact(free, needs)
    case .stage: arrangeStage(free, needs)
    default: arrangeWide(free, needs)
    }
  }

  /// The width of the logs, which is needed before the rest of the layout to decide how many indexes to show.
  static func logsWidth(in size: Size, isPresenting: Bool) -> Int {
    let kind = Kind(size, isPresenting: isPresenting)
    return [.medium, .wide, .stage].contains(kind) ? splitTop(Rect(size), kind)[1].width : size.width
  }

  /// Splits the top area into columns for the cluster, the logs and the inspector.
  private static func splitTop(_ area: Rect, _ kind: Kind) -> [Rect] {
    let clusterWidth: Int = kind == .stage ? leadWidth(of: area.width) : max(area.width * 2 / 5 - 1, 47)
    return area.splitColumns([.exactly(clusterWidth), .share(1), .exactly(kind == .wide && area.width >= 200 ? 44 : 0)])
  }

  private mutating func arrangeStage(_ area: Rect, _ needs: Requirements) {
    // The messages and the event list take the cluster's place while they have the focus.
    let lead: Pane = [.messages, .events].contains(needs.focusedPane) ? needs.focusedPane : .cluster
    var pictures = area
    if needs.hasResults { self[.results] = pictures.takeBottom(max(Self.resultRowsMin.presented, area.height * 3 / 10)) }
    // Besides its frame, a detailed logs pane needs a row for its legend.
    let tableRows = isSmallStage ? needs.sparseLogRows : needs.logRows + 3
    placeWithTally(lead, in: pictures, tableRows: tableRows, needs)
    lower = area.rows(self[.logs].height)
  }

  private mutating func arrangeOverview(_ area: Rect, _ needs: Requirements) {
    isOverview = true
    var free = area
    timeline = free.takeBottom(1)
    headline = free.takeBottom(2)
    self[.results] = free.takeBottom(max(Self.resultRowsMin.overview, area.height * 3 / 10, needs.resultRows))
    placeWithTally(.cluster, in: free, tableRows: needs.sparseLogRows, needs)
    lower = area.rows(free.height)
  }

  /// Places a picture beside the logs and the tally. The results give up rows, so that neither a log nor a candidate is cut off.
  mutating func placeWithTally(_ lead: Pane, in area: Rect, tableRows: Int, _ needs: Requirements) {
    var area = area
    let hasRoomForTally = area.height >= tableRows + Self.briefTallyRows
    let tallyRows = hasRoomForTally ? needs.tallyOptionCount + 2 : 1
    let missingRows = tableRows + tallyRows - area.height
    let spareRows = self[.results].height - Self.resultRowsMin.withMessages
    area.height += self[.results].takeTop(max(min(missingRows, spareRows), 0)).height
    place([lead, .logs, .votes], in: area, tableRows: tableRows, tallyRowsMin: Self.briefTallyRows)
  }

  private mutating func arrangeCompact(_ area: Rect, _ needs: Requirements) {
    var free: Rect = area
    // Spare rows go to optional lines in this order: the log legend, the headline's second line, the votes, the timeline.
    let spare: Int = free.height - needs.logRows - Self.lowerPaneRows - 1
    let extra: Int = max(spare - 4, 0) / 3
    self[.logs] = free.takeTop(needs.logRows + (spare >= 1 ? 1 : 0) + min(extra, 2))
    lower = free
    let showsCluster = needs.lowerPane == .cluster
    if spare >= 4 && !showsCluster { timeline = free.takeBottom(1) }
    if spare >= 3 && needs.lowerPane != .votes { votesLine = free.takeTop(1) }
    headline = free.takeBottom(spare >= 2 ? 2 : 1)
    self[needs.lowerPane] = free
  }

  private mutating func arrangeWide(_ area: Rect, _ needs: Requirements) {
    var free: Rect = area
    let topHeight: Int = max(min((free.height - 3) * 16 / 30, 16 + (free.height - 33) / 2), 13, needs.logRows + 3)
    let top: [Rect] = Self.splitTop(free.takeTop(topHeight), kind)
    (self[.cluster], self[.logs], inspector) = (top[0], top[1], top[2])
    lower = free
    timeline = free.takeBottom(1)
    headline = free.takeBottom(2)

    let votesWidth = needs.nodeCount > 5 ? 44 : 41
    // A wide screen keeps its right column whole. On a medium one, a focused list needs the results' rows.
    let hasFocusedList = [.messages, .events].contains(needs.focusedPane)
    if kind == .medium && !hasFocusedList { takeResults(from: &free, needs) }
    let sideWidth = kind == .wide ? free.width * 21 / 50 : votesWidth
    var bottom: [Rect] = free.splitColumns([.share(1), .exactly(sideWidth)])
    if kind == .wide { takeResults(from: &bottom[0], needs) }
    if kind == .wide {
      var side: Rect = bottom[1]
      self[.votes] = side.takeTop(side.height * 2 / 5)
      self[.events] = side
      self[.messages] = bottom[0]
    } else {
      self[needs.lowerPane == .events ? .events : .messages] = bottom[0]
      self[.votes] = bottom[1]
    }
  }

  private mutating func takeResults(from area: inout Rect, _ needs: Requirements) {
    guard needs.hasResults else { return }
    let share = needs.focusedPane == .results ? area.height / 2 : area.height * 3 / 8
    self[.results] = area.takeBottom(max(Self.resultRowsMin.withMessages, share, min(needs.resultRows, area.height * 2 / 3)))
  }
}
