using Modules.Elections;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>What each party reads of a selection.</summary>
[PartOf(OptionalPart.Recruitment)]
internal sealed class SelectionQueries(
    HubDatabase database,
    SelectionStore store,
    Parties parties,
    SelectionReopening reopening,
    Amendments amendments,
    TimeProvider clock
) : IFeature, IWorklistSource, IWorklistDeadlines, ISelectedCandidates
{
    private static Sql Examined =>
        $"exists (select 1 from selection_score c where c.application = a.id and c.part = 'Second')";

    /// <summary>The public page.</summary>
    public async Task<SelectionPost[]> Posts(int skip) =>
        [
            .. (
                await store.Where(
                    $"s.state = 'Open' and s.closes_at > {clock.Now()} and e.state = 'Active'",
                    Paging.Default,
                    skip
                )
            ).Select(PostOf),
        ];

    public async Task<SelectionPost?> Post(string id) => await store.One(id) is { } it ? PostOf(it) : null;

    /// <summary>Those of the organisations whose files the officer keeps. They name nobody.</summary>
    public async Task<SelectionPost[]> GetAll(Actor actor, int skip) =>
        [.. (await store.Where($"({Parties.Kept(actor)})", Paging.Default, skip)).Select(PostOf)];

    public async Task<OwnSelections> Own(string member) =>
        new(
            await Own($"a.member = {member}"),
            [
                .. (
                    await store.Where(
                        $"s.state = 'Open' and {member} in (s.first_examiner, s.second_examiner, s.third_examiner)",
                        Paging.Default
                    )
                ).Select(PostOf),
            ]
        );

    public async Task<OwnApplication?> Own(ByLink request) =>
        (await Own($"a.link = {PersonalLink.Hash(request.Link)}")).SingleOrDefault();

    /// <summary>
    /// Null for all but the committee and, while it runs, the examiners. An examiner sees only those whom they score.
    /// </summary>
    public async Task<SelectionDesk?> Desk(Actor actor, string id)
    {
        if (await store.One(id) is not { } it)
        {
            return null;
        }

        var runs = await store.IsRunBy(actor, it);
        if (!runs && (it.State != SelectionState.Open || it.PartOf(actor.Member) is null))
        {
            return null;
        }

        ScorePart[] parts = runs ? [ScorePart.First, ScorePart.Second, ScorePart.Third] : [];
        var names = (
            await database.Query<(string Id, string Name)>(
                $"select id, name from member where id in {Array.ConvertAll(parts, part => it.Examiner(part) ?? "")}"
            )
        ).ToDictionary();
        var contact = await database.First<string>(
            $"select id from enterprise_contact where enterprise = {it.Enterprise} and ended_at is null and until > {clock.Now()}"
        );
        var applications = await store.Applications($"a.selection = {id}");
        var amended = await amendments.OfEach(runs ? applications.Select(static one => one.Id) : []);
        var candidates = applications
            .Where(one =>
                runs || one.Awaits(it, actor.Member) || one.Scores.Any(score => score.GivenBy == actor.Member)
            )
            .Select(one => new CandidateLine(
                one.Id,
                one.Name,
                runs && one.Member is not null,
                runs ? one.Phone : null,
                one.Statement,
                one.RecommendedBy,
                one.StageIn(it),
                [
                    .. one.ScoresFor(it, actor.Member)
                        .Select(score =>
                            ScoreOf(
                                runs ? score : score with { Dispute = null },
                                runs && SelectionStore.CheckReviewer(actor, it, score).LeavesOpen()
                            )
                        ),
                ],
                one.Awaits(it, actor.Member),
                runs ? one.EnterpriseYes : null,
                runs ? one.CommitteeYes : null
            )
            {
                Amendments = [.. amended[one.Id]],
            });
        return new SelectionDesk(
            PostOf(it),
            it.Enterprise,
            it.Node,
            runs,
            contact is not null,
            [.. parts.Select(part => new ExaminerLine(part, names.GetValueOrDefault(it.Examiner(part) ?? "")))],
            [.. candidates],
            it.Result
        )
        {
            Amendments = runs ? await amendments.GetAll(id) : null,
            MayAmend = runs && await reopening.Check(it, clock.Now()) is null ? [AmendmentKind.SelectionReopened] : [],
        };
    }

    public async Task<Shortlisted[]> GetAll(EnterpriseContact contact) =>
        await store.Where($"s.enterprise = {contact.Enterprise} and s.state = 'Open'", 1) is not [var it]
            ? []
            :
            [
                .. (await store.Applications($"a.selection = {it.Id} and {Examined}"))
                    .Where(one => SelectionService.IsShortlisted(it, one))
                    .Select(one => new Shortlisted(one.Id, one.Name, it.Title, one.EnterpriseYes)),
            ];

    /// <summary>Who is to stand for secretary at the node's next election, by a selection since the last one.</summary>
    public Task<IReadOnlyList<string>> Standing(string node) =>
        database.Query<string>(
            $"""
            select m.name from enterprise e join selection s on s.enterprise = e.id
                join selection_application a on a.id = s.chosen join member m on m.id = a.member
            where e.node = {node} and s.state = 'Done' and s.result = 'Candidacy'
                and not exists (select 1 from election x where x.node = {node} and x.stage = 'Confirmed'
                    and x.since > s.ended_at)
            order by s.ended_at
            """
        );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        Sql others =
            $"({Parties.Kept(officer)}) and not exists (select 1 from selection_application own where own.selection = s.id and own.member = {officer.Member})";
        var running = await store.Where(
            $"s.state in ('Open', 'Chosen') and s.closes_at <= {now} and {others}",
            int.MaxValue
        );
        var disputes = await database.Query<(
            string Id,
            string Title,
            string Path,
            string GivenBy,
            DateTimeOffset At,
            DateTimeOffset DueAt
        )>(
            $"""
            select s.id, s.title, n.path, c.given_by, d.at, d.due_at from selection_dispute d
            join selection_score c on c.application = d.application and c.part = d.part
                join selection_application a on a.id = d.application
            join selection s on s.id = a.selection join enterprise e on e.id = s.enterprise join node n on n.id = e.node
            where d.answered_at is null and {others}
            """,
            cancellation
        );
        return
        [
            .. (await parties.NearestFor(officer, running, static it => (it.Path, null), now)).Select(
                static it => new WorkItem(WorkItemKind.Selection, it.Id, it.Title, it.EndedAt ?? it.ClosesAt, null)
                {
                    Variant = it.State == SelectionState.Chosen ? "chosen" : null,
                }
            ),
            .. (await parties.NearestFor(officer, disputes, static it => (it.Path, it.GivenBy), now)).Select(
                static it => new WorkItem(WorkItemKind.ScoreDispute, it.Id, it.Title, it.At, it.DueAt)
            ),
        ];
    }

    Task IWorklistDeadlines.Recount(WorkingDays calendar) =>
        new StoredDeadline($"selection_dispute", $"due_at", $"at", $"answered_at is null")
        {
            Key = $"application || part",
        }.Recount(database, calendar, Candidates.DisputeDays);

    private async Task<OwnApplication[]> Own(Sql which)
    {
        var own = new List<OwnApplication>();
        foreach (var one in (await store.Applications(which)).Reverse())
        {
            var it = (await store.One(one.Selection))!;
            var stage = one.StageIn(it);
            own.Add(
                new OwnApplication(
                    one.Id,
                    PostOf(it),
                    one.Name,
                    one.Statement,
                    one.RecommendedBy,
                    stage,
                    [.. one.ScoresFor(it, null).Select(static score => ScoreOf(score, false))],
                    stage == CandidateStage.Test && clock.Now() >= it.ClosesAt
                        ?
                        [
                            .. it.Test.Select(static question => new AbilityQuestion(
                                question.Text,
                                question.Options,
                                question.Multiple
                            )),
                        ]
                        : [],
                    stage == CandidateStage.Chosen ? it.Result : null,
                    stage == CandidateStage.NotChosen ? it.Answer : null,
                    stage == CandidateStage.Chosen
                        ? null
                        : (one.WithdrawnAt ?? it.EndedAt)?.AddMonths(SelectionStore.NotChosen.Count)
                )
                {
                    Amendments = await amendments.GetAll(one.Id, one.Selection),
                }
            );
        }

        return [.. own];
    }

    private SelectionPost PostOf(Selection it) =>
        new(
            it.Id,
            it.Title,
            it.Text,
            it.EnterpriseName,
            it.NodeName,
            it.At,
            it.ClosesAt,
            it.PassMark,
            it.Questions.Length == 0,
            it.State,
            it.TakesApplications(clock.Now())
        );

    private static SelectionScore ScoreOf(GivenScore it, bool answers) =>
        new(
            it.Part,
            it.Score,
            it.Dispute is null
                ? null
                : new ScoreDispute(
                    it.Dispute,
                    it.DueAt!.Value,
                    it.Was!.Value,
                    it.AnsweredAt is null ? null : it.Answer
                ),
            answers && it.IsDisputed
        );
}
