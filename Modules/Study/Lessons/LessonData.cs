namespace Modules.Study;

internal sealed class LessonData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Lessons, LessonShares];

    private static MyDataPart Lessons =>
        MyDataPart.OpenToUnconfirmed(
            "lessons",
            "微党课",
            ["lesson", "lesson_award"],
            """
            select l.title, l.text_author, n.name as organisation, l.at, l.released_at, l.withdrawn_at, l.withdrawn_why
            from lesson l join node n on n.id = l.node where l.member = @Member order by l.at
            """
        );

    private static MyDataPart LessonShares =>
        MyDataPart.OpenToUnconfirmed(
            "lessonShares",
            "听过和分享的微党课",
            ["lesson_listener", "lesson_share"],
            """
            select case when l.withdrawn_at is null then l.title end as title, p.played as played_half,
                n.name as shared_with, s.at
            from lesson_listener p join lesson l on l.id = p.lesson
            left join lesson_share s on s.lesson = p.lesson and s.member = p.member left join node n on n.id = s.node
            where p.member = @Member order by l.at, s.at
            """
        );
}
