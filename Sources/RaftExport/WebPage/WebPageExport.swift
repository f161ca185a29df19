import ClusterView
import RaftLessons
import RaftSession
import RaftSimulation
import TextFormats

/// Writes a run or a lesson as a self-contained web page that steps through the events and shows the same panes as the terminal.
public enum WebPageExport {
  /// Exports a run. The page opens at the run's cursor, or at the first election if the cursor is at the start.
  ///
  /// - Parameter title: Defaults to the cluster's settings.
  /// - Complexity: Linear in the number of events.
  public static func text(of run: Run, title: String? = nil, names: MessageNames = .etcd) -> String {
    let start: Int = run.cursor > 0 ? run.cursor : run.milestones.first { $0.kind == .election }?.event ?? run.eventCount
    let members: [(String, String)] = PageEvents.members(of: run, showing: [start], names: names)
    return WebPage.run.text(title: title ?? run.settings.line, data: JSONText.object(members + [("start", "\(start)")]))
  }

  /// Exports a lesson. The page shows the lesson's text and questions next to the cluster.
  public static func text(of lesson: LessonPlayback, names: MessageNames = .paper) -> String {
    let members: [(String, String)] = PageEvents.members(of: lesson.run, showing: Set(lesson.stops.map(\.event)), names: names)
    let stops: String = names.render { lesson.stops.jsonArray(json(of:)) }
    return WebPage.run.text(title: lesson.lesson.title, data: JSONText.object(members + [("start", "0"), ("stops", stops)]))
  }

  private static func json(of stop: LessonStop) -> String {
    var members: [(String, String)] = [
      ("event", "\(stop.event)"), ("page", "\(stop.pageNumber)"), ("title", stop.title.json),
      ("commands", stop.commands.joined(separator: " · ").json), ("paragraphs", stop.paragraphs.jsonArray(\.plainText.json)),
      ("reveals", "\(stop.isReveal)"),
    ]
    let pointed: [String] = stop.highlights.compactMap { highlight in
      switch highlight {
      case .node(let node): "\(node)"
      case .cell(let node, let index): "\(node):\(index)"
      case .message: nil
      }
    }
    members.append(("pointed", pointed.sorted().jsonArray(\.json)))
    if let question = stop.question {
      let options: String = question.options.jsonArray { JSONText.array([$0.text.json, "\($0.isRight)"]) }
      members.append(("question", JSONText.object([("text", question.text.json), ("options", options)])))
    }
    return JSONText.object(members)
  }
}
