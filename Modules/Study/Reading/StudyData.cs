namespace Modules.Study;

internal sealed class StudyData(IGrainFactory grains) : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Study, Reflections, Reading, Quiz];

    public Task Flush(string member) => grains.GetGrain<IReadingGrain>(member).StoreTotals();

    private static MyDataPart Study =>
        MyDataPart.OpenToUnconfirmed(
            "study",
            "学习",
            ["study_item", "study_opened", "study_choice", "study_writer", "study_review", "reading_reminder"],
            """
            select 'opened' as what, t.title, '' as text, o.at from study_opened o join study_item i on i.id = o.item
                join study_text t on t.item = i.id and t.version = i.version where o.member = @Member
            union all select 'reminder', '', '', r.next_at from reading_reminder r where r.member = @Member
            union all select 'article', i.title, i.body, i.edited_at from study_item i where i.member = @Member
            union all select c.kind, coalesce(n.name, c.value), '', null from study_choice c
                left join node n on n.id = c.value where c.member = @Member
            union all select 'wrote', i.title, '', i.edited_at from study_writer w join study_item i on i.id = w.item
                where w.member = @Member
            union all select 'reviewed', i.title, '', r.at from study_review r join study_item i on i.id = r.item
                where r.member = @Member
            """
        );

    private static MyDataPart Reflections =>
        MyDataPart.OpenToUnconfirmed(
            "reflections",
            "心得",
            ["reflection"],
            """
            select t.title, r.at, r.worth, r.gone, m.body from reflection r join message m on m.gathering = r.item
                and m.seq = r.seq
            join study_item i on i.id = r.item join study_text t on t.item = i.id and t.version = i.version
                where r.member = @Member order by r.nth
            """
        );

    private static MyDataPart Reading =>
        new(
            "reading",
            "阅读时间",
            ["reading", "reading_progress"],
            """
            select r.day, coalesce(t.title, (select l.title from lesson l where l.id = r.item
                and l.withdrawn_at is null)) as title, r.read_ms / 1000 as read_seconds,
                r.heard_ms / 1000 as heard_seconds
            from reading r left join study_item i on i.id = r.item left join study_text t on t.item = i.id
                and t.version = i.version
            where r.member = @Member order by r.day, r.nth
            """
        );

    private static MyDataPart Quiz =>
        new(
            "quiz",
            "答题",
            ["quiz_answer", "quiz_mistake", "quiz_due"],
            """
            select a.day, t.title, a.choice, a.correct, a.at, m.due as comes_back from quiz_answer a
                left join quiz_question q on q.id = a.question
            left join study_item i on i.id = q.item left join study_text t on t.item = i.id and t.version = i.version
            left join quiz_mistake m on m.member = a.member and m.question = a.question where a.member = @Member
                order by a.day, a.nth
            """
        );
}
