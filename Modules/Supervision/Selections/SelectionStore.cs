namespace Modules.Supervision;

/// <summary>Reads selections and their candidates, and forgets those who were not chosen.</summary>
internal sealed class SelectionStore(HubDatabase database, Parties parties) : IFeature, IExpiring
{
    internal static readonly Kept NotChosen = new(12, KeptUnit.Months);

    /// <summary>
    /// Counted from the answer; where the committee never gave one, from the end of the applications.
    /// </summary>
    Task<IEnumerable<Expiry>> IExpiring.Expiries(DateTimeOffset now)
    {
        Sql over = $"coalesce(a.withdrawn_at, s.ended_at, s.closes_at)";
        Sql others =
            $"from selection_application a join selection s on s.id = a.selection where a.id <> coalesce(s.chosen, '')";
        Sql expired = $"{others} and {over} <= {NotChosen.Before(now)}";
        Sql oldest = $"select min({over}) {others}";
        Sql due = $"select count(*) {expired}";
        return Task.FromResult<IEnumerable<Expiry>>([
            new Expiry(DataKind.Applications, NotChosen, oldest, due, async () =>
            {
                string[] ids = [.. await database.Query<string>($"select a.id {expired} limit {Expiry.Some}")];
                if (ids.Length == 0)
                {
                    return 0;
                }

                await database.Execute(Amendments.Forget(ids));
                await database.Execute($"delete from selection_dispute where application in {ids}");
                await database.Execute($"delete from selection_score where application in {ids}");
                return await database.Execute($"delete from selection_application where id in {ids}");
            }),
        ]);
    }

    internal async Task<Selection?> One(string? id) => (await Where($"s.id = {id ?? ""}", 1)).SingleOrDefault();

    /// <summary>What is under way first, then the latest.</summary>
    internal Task<IReadOnlyList<Selection>> Where(Sql which, int count, int skip = 0) =>
        database.Query<Selection>(
            $"""
            select s.id, s.enterprise, e.name as enterprise_name, case when e.state = 'Active' then 1
                else 0 end as is_running, n.id as node, n.name as node_name, n.path,
                s.title, s.text, s.questions, s.pass_mark, s.at, s.closes_at, s.state, s.version, s.first_examiner,
                    s.second_examiner, s.third_examiner, s.chosen,
                s.result, s.years, s.answer, s.ended_at
            from selection s join enterprise e on e.id = s.enterprise join node n on n.id = e.node
            where {which}
            order by case when s.state in ('Open', 'Chosen') then 0 else 1 end, s.at desc,
                s.id limit {count} offset {Math.Max(0, skip)}
            """
        );

    /// <summary>In the order in which they came, never by score.</summary>
    internal async Task<Application[]> Applications(Sql which)
    {
        var applications = await database.Query<Application>(
            $"""
            select a.id, a.selection, a.member, a.name, a.phone, a.statement, r.name as recommended_by, a.at,
                a.agreed_at, a.withdrawn_at, a.enterprise_yes, a.committee_yes
            from selection_application a left join member r on r.id = a.recommended_by where {which} order by a.at, a.id
            """
        );
        var scores = (
            applications.Count == 0
                ? []
                : await database.Query<GivenScore>(
                    $"""
                    select c.application, c.part, c.score, c.given_by, d.text as dispute, d.due_at, d.was, d.answer,
                        d.answered_at
                    from selection_score c left join selection_dispute d on d.application = c.application
                        and d.part = c.part
                    where c.application in {applications.Select(static it => it.Id).ToArray()}
                    """
                )
        ).OrderBy(static it => it.Part).ToLookup(static it => it.Application);
        return [.. applications.Select(it => it with { Scores = [.. scores[it.Id]] })];
    }

    internal async Task<Application?> Application(Selection selection, string? id) =>
        (await Applications($"a.selection = {selection.Id} and a.id = {id ?? ""}")).SingleOrDefault();

    /// <summary>The committee is whoever appoints to the post, unless they are a candidate themselves.</summary>
    internal async Task<bool> IsRunBy(Actor actor, Selection selection) =>
        Parties.IsAbove(actor, selection.Path) && !await HasEntered(actor.Member, selection.Id);

    /// <summary>Nobody answers the dispute of a score that they gave.</summary>
    internal static Refusal? CheckReviewer(Actor actor, Selection selection, GivenScore score) =>
        Flow.ScoreDispute.Check(actor, officer => !Parties.IsAbove(officer, selection.Path) ? CommonRefusals.NotFound
            : Approval.Bars(officer, score.GivenBy) ? SelectionRefusals.OwnScore
            : null);

    internal async Task<bool> HasEntered(string member, string selection) =>
        await database.First<string>(
            $"select id from selection_application where member = {member} and selection = {selection}"
        )
            is not null;

    /// <summary>What every step begins with. It holds only if nothing that it was decided on has changed.</summary>
    internal async Task<Changes> Step(Selection selection, string? candidate, DateTimeOffset now) =>
        (await Notify(selection, candidate, now)).Must(
            $"update selection set version = version + 1 where id = {selection.Id} and version = {selection.Version}"
        );

    internal async Task<Changes> Notify(Selection selection, string? candidate, DateTimeOffset now) =>
        Parties.Notify(
            [
                candidate,
                selection.FirstExaminer,
                selection.SecondExaminer,
                selection.ThirdExaminer,
                .. await parties.Above(selection.Path, null, now),
            ],
            selection.Id
        );

    internal static Sql Score(string application, ScorePart part, int score, string actorId, DateTimeOffset now) =>
        $"insert into selection_score (application, part, score, given_by, at) values ({application}, {part}, {score}, {actorId}, {now})";
}
