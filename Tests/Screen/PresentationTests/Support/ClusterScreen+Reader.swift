@testable import Presentation

extension ClusterScreen {
  /// The reader of the open talk or lesson.
  var reader: LessonReader? { talk?.isSuspended == false ? talk?.reader : lesson?.reader }
}
