import Simulation

/// What a scenario that has been run says to its viewer: its captions and `show` lines, each at its event.
package struct ScenarioScript: Hashable, Sendable {
  /// Adjacent comment lines. The first is the heading.
  package struct Caption: Hashable, Sendable {
    package var heading: String
    /// Each item of a list is a paragraph.
    package var paragraphs: [String]

    package init(heading: String, paragraphs: [String] = []) {
      self.heading = heading
      self.paragraphs = paragraphs
    }
  }

  package struct Cue: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
      case caption(Caption)
      /// A caption above an `expect` line, which describes the present state rather than the commands that follow.
      case observation(Caption)
      case show(Exhibit)
      /// Where the repetition with the rule on stops, and its caption. It is no slide of this talk.
      case ruleOn(Caption)
    }

    package let kind: Kind
    /// The last event before the cue.
    package let event: Int
    /// The number of steps before the cue.
    let step: Int

    package var isExhibit: Bool { if case .show = kind { true } else { false } }
    package var isSlide: Bool { if case .ruleOn = kind { false } else { true } }
  }

  /// The two parts of a talk about a rule.
  package enum RulePart: Hashable, Sendable {
    /// The rule is off. The scenario repeats the same actions with the rule on.
    case off(repetition: Scenario)
    case on
  }

  struct Step: Hashable, Sendable {
    let command: Command
    let lastEvent: Int
  }

  /// The comment that opens the file, or else the file's name.
  package var title: Caption
  package var cues: [Cue] = []
  package var eventCount: Int = 0
  var steps: [Step] = []
  var inputs: [Input] = []
  /// The events of each command that is a single slide: `play until`, and one that makes more requests than there are nodes.
  package var bulkEvents: [ClosedRange<Int>] = []
  /// The event at which a saved run was saved.
  package var savedEvent: Int?
  /// The comments that a talk leaves out.
  package var warnings: [FileWarning] = []
  /// Nil unless the talk is about a rule.
  package var rulePart: RulePart?
  /// Whether the file has `caption` lines. The run holds those captions.
  package var hasCaptionLines: Bool = false
  /// The text of the file. It is empty for the repetition of a talk about a rule.
  package var source: String = ""

  package var hasCaptions: Bool { hasCaptionLines || cues.contains { !$0.isExhibit } }

  /// Whether the scenario was written as a talk, so that it opens in presenter mode.
  package var isTalk: Bool { hasCaptionLines || rulePart != nil || cues.contains { $0.isExhibit } }
}
