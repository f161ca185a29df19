import ClusterView
import Raft
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import TextFormats

extension WebPageExport {
  /// Exports a lesson. The page shows the lesson's text and questions next to the cluster.
  public static func text(of lesson: LessonPlayback, names: MessageNames = .paper) -> String {
    let members: [(String, String)] = PageEvents.members(of: lesson.run, showing: Set(lesson.stops.map { $0.event }), names: names)
    let stops: String = names.render { lesson.stops.jsonArray(json(of:)) }
    return WebPage.run.text(title: lesson.lesson.title, data: JSONText.object(members + [("start", "0"), ("stops", stops)]))
  }

  private static func json(of stop: LessonStop) -> String {
    let paragraphs: [String] = stop.paragraphs.map { $0.plainText } + (stop.exercise?.task.summary ?? [])
    var members: [(String, String)] = [
      ("event", "\(stop.event)"), ("page", "\(stop.pageNumber)"), ("title", stop.title.json),
      ("commands", stop.commands.joined(separator: " · ").json), ("paragraphs", paragraphs.jsonArray { $0.json }),
      ("reveals", "\(stop.isReveal)"),
    ]
    let pointed: [String] = stop.highlights.compactMap { highlight in
      switch highlight {
      case .node(let node): "\(node)"
      case .cell(let node, let index): "\(node):\(index)"
      case .message: nil
      }
    }
    members.append(("pointed", pointed.sorted().jsonArray { $0.json }))
    if let question = stop.question {
      let options: String = question.options.jsonArray { JSONText.array([$0.text.json, "\($0.isRight)", $0.explanation.json]) }
      members.append(("question", JSONText.object([("text", question.text.json), ("options", options)])))
    }
    return JSONText.object(members)
  }
}
