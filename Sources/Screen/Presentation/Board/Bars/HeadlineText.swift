import ClusterView
import Pictures
import Raft
import TerminalUI

/// The headline text: the news of the last step, and one more sentence that explains it or suggests the next key to press.
struct HeadlineText {
  private(set) var headline: Headline
  /// A hint that suggests which key to press next.
  let advice: String

  private var styledLead: StyledText { StyledText(headline.lead + " ", headline.tone.role, .bold) }

  private var styledExplanations: [StyledText] { headline.explanations.map { StyledText($0 + " ") } }

  /// The rows that the whole headline needs in a rectangle of this width.
  func height(inWidth width: Int, glyphs: GlyphSet) -> Int {
    Self.lines(keepingWhole: ([styledLead] + styledExplanations).map(glyphs.show), width: width - 2).count
  }

  /// Starts a new line for a sentence that does not fit in the rest of the current one.
  private static func lines(keepingWhole sentences: [StyledText], width: Int) -> [StyledText] {
    var groups: [StyledText] = []
    for sentence in sentences where !sentence.isEmpty {
      if let last = groups.last, (last + sentence).wrapped(toColumns: width).count == last.wrapped(toColumns: width).count {
        groups[groups.count - 1] += sentence
      } else {
        groups.append(sentence)
      }
    }
    return groups.flatMap { $0.wrapped(toColumns: width) }
  }

  /// Draws the headline, wrapped to fit `rect`.
  ///
  /// - Parameter includesLead: False if the banner already shows the first sentence.
  func draw(in rect: Rect, includesLead: Bool, on canvas: inout Canvas) {
    let room: Rect = rect.columns(1, count: rect.width - 2)
    guard !room.isEmpty else { return }
    let lead: StyledText = includesLead ? styledLead : StyledText()
    var explanations = styledExplanations
    var hint = [StyledText(advice, .dim)]
    func wrapped() -> [StyledText] {
      let sentences = ([lead] + explanations + hint).map(canvas.glyphs.show)
      let unbroken = Self.lines(keepingWhole: sentences, width: room.width)
      // A second explanation is not worth a block of text.
      if unbroken.count <= room.height || explanations.count > 1 { return unbroken }
      return sentences.reduce(StyledText(), +).wrapped(toColumns: room.width)
    }
    var lines: [StyledText] = wrapped()
    // Drop whole sentences rather than truncate one.
    let explanationCountMin = headline.needsExplanation ? 1 : 0
    while lines.count > room.height {
      if !hint.isEmpty {
        hint = []
      } else if explanations.count > explanationCountMin {
        explanations.removeLast()
      } else {
        break
      }
      lines = wrapped()
    }
    if lines.count > room.height { lines[room.height - 1] += StyledText(" ") + lines[room.height] }
    for (row, line) in lines.prefix(room.height).enumerated() {
      canvas.write(line, row: row, in: room)
      if canvas.glyphs.isShaded && includesLead { canvas.put("▌", Style(headline.tone.role), column: 0, in: rect.row(row)) }
    }
  }
}

extension HeadlineText {
  init(_ context: RenderContext) {
    let start = Headline(
      .neutral, context.ui.title.map { $0.last?.isPunctuation == true ? $0 : $0 + "." } ?? "This is the start of the run.")
    headline = context.headline ?? start
    let hasBanner = context.ui.layout?.banner.isEmpty == false
    let move = context.ui.showsKeyHints && !hasBanner ? Self.nextMove(context) : nil
    // The tallies say what was recovered.
    if move == .showReports && !headline.needsExplanation { headline.explanations = [] }
    let hasRoomForAdvice = headline.explanations.isEmpty || headline.needsExplanation
    advice = move.map { hasRoomForAdvice ? Self.advice(for: $0, context) : "" } ?? ""
    if let layout = context.ui.layout, hasBanner {
      // An audience gets one sentence. The picture explains it.
      if !headline.needsExplanation { headline.explanations = [] }
      if !fits(headline.lead, in: layout.banner) { headline.shortenLead() }
    }
  }

  private func fits(_ sentence: String, in rect: Rect) -> Bool {
    StyledText(sentence).wrapped(toColumns: max(rect.width - 2, 1)).count <= rect.height
  }

  private static func nextMove(_ context: RenderContext) -> NextMove? {
    context.source.nextMove(
      at: context.ui.selectedNode, in: context.cluster, after: context.news, offersForecast: !context.ui.isInExercise,
      isPlaying: context.ui.isPlaying)
  }

  private static func advice(for move: NextMove, _ context: RenderContext) -> String {
    let keys = context.keys
    let name = context.cluster.name(of: context.ui.selectedNode)
    switch move {
    case .explain: return "Press \(keys.name(of: .why)) to see why."
    case .showReports: return "Press \(keys.name(of: .recovery)) to see what the voters reported."
    case .showForecast: return "Press \(keys.name(of: .recovery)) to see what each quorum would keep."
    case .stepForward: return "Press \(keys.name(of: .forward)) to step forward."
    case .completeWrite: return "Press \(keys.name(of: .forward)) to complete the next write."
    case .deliver where keys.keys(of: .nextWave).isEmpty: return "Press \(keys.name(of: .forward)) to deliver the next message."
    // The footer has this key, so it is offered only after an action.
    case .deliver where context.news?.lead.kind.isAction != true: return ""
    case .deliver: return "Press \(keys.name(of: .nextWave)) for the next message delay."
    case .waitForTimer: return "Press \(keys.steppingKeyName) to wait for the next timer."
    case .restart: return "Press \(keys.name(of: .restart)) to restart \(name)."
    case .campaign: return "Press \(keys.name(of: .campaign)) to start an election at \(name)."
    case .playOrCampaign:
      return "Press \(keys.name(of: .playPause)) to wait, or \(keys.name(of: .campaign)) to start an election at \(name)."
    case .propose: return "Press \(keys.name(of: .propose)) to propose a value at \(name)."
    case .playOrHeal: return "Press \(keys.name(of: .playPause)) to let time pass, or \(keys.name(of: .heal)) to heal the network."
    case .heal: return "Press \(keys.name(of: .heal)) to heal the network."
    case .askWhyNot: return "Press \(keys.name(of: .whyNot)) to see what is missing."
    case .play: return "Press \(keys.name(of: .playPause)) to let time pass."
    }
  }
}
