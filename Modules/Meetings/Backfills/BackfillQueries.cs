using System.Text.Json;
using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>The names are stored; never rename one.</summary>
internal enum BackfillState
{
    /// <summary>For the level above. Its meetings don't exist yet.</summary>
    Waiting,
    Entered,
    Declined,
    Withdrawn,
}

/// <summary>One table of past meetings, or a single one.</summary>
[method: ExplicitConstructor]
internal sealed record BackfillLine(string Id, BackfillState State, string By, DateTimeOffset At, int Meetings);

/// <param name="State">Absent unless the batch was entered.</param>
/// <param name="Text">What the level above is asked to agree to: place, items and speeches. Only while it waits.</param>
internal sealed record BackfilledMeeting(
    string Id,
    GatheringType Type,
    string Topic,
    DateTimeOffset At,
    GatheringState? State,
    int? Present,
    int Photos,
    string? Text
)
{
    /// <summary>Only if it is for the year before that of its date.</summary>
    public int? ForYear { get; init; }

    /// <summary>Of a draft that has any: the kinds of its doubts. Its minutes say whom they concern.</summary>
    public RecordDoubtKind[]? Doubts { get; init; }
}

/// <param name="Reason">Why it was declined or withdrawn.</param>
internal sealed record BackfillBatch(
    string Id,
    string Node,
    string NodeName,
    BackfillState State,
    BackfillNote Note,
    string? Reason,
    BackfilledMeeting[] Meetings,
    bool CanDecide,
    bool CanSign,
    bool CanVoid
)
{
    public Amendment[]? Amendments { get; init; }
}

[method: ExplicitConstructor]
internal sealed record BatchRow(
    string Id,
    string Node,
    string NodeName,
    string Path,
    BackfillState State,
    string EnteredBy,
    string EnteredName,
    DateTimeOffset At,
    string? Reason
)
{
    public Approval Approval =>
        new(Flow.Backfill, BackfillRefusals.Own)
        {
            Authors = [EnteredBy],
            Officer = actor => Rights.AuthorizeSuperior(actor, Path),
            Settled = State == BackfillState.Waiting ? null : BackfillRefusals.Decided,
        };
}

/// <summary>Reads batches of 补录 for those who entered them, the branch's officers and the level above.</summary>
internal sealed class BackfillQueries(
    HubDatabase database,
    GatheringQueries gatherings,
    FigureQueries figures,
    LateEntries entries,
    RecordCheck check,
    Amendments amendments
) : IFeature, IApprovals
{
    /// <summary>The latest first; null if the reader enters no meetings there.</summary>
    public async Task<IReadOnlyList<BackfillLine>?> GetAll(Actor actor, string node)
    {
        if (await entries.Find(actor, node) is not { } place || !LateEntries.Enters(actor, place))
        {
            return null;
        }

        return await database.Query<BackfillLine>(
            $"""
            select b.id, b.state, b.entered_name as "by", b.at, (select count(*) from backfill f where f.batch = b.id) as meetings
            from backfill_batch b where b.node = {BackfillEntries.BranchOf(place)}
                and (b.entered_by = {actor.Member} or {Rights.AuthorizeOfficer(actor, place.Path) is null
                && place.Kind != NodeKind.Group} = 1)
            order by b.at desc, b.id limit {Paging.Max}
            """
        );
    }

    public async Task<BackfillBatch?> Read(Actor actor, string id)
    {
        if (await Find(actor, id) is not { } batch)
        {
            return null;
        }

        var held = (await Meetings(id)).ToDictionary(static it => it.Info.Id);
        var rows = await database.Query<MeetingRow>(
            $"""
            select f.gathering, f.type, f.topic, f.opens_at, f.entry, (select count(*) from minutes_field p
                where p.gathering = f.gathering and substr(p.field, 1, 6) = 'photo/' and p.text <> '') as photos
            from backfill f where f.batch = {id} order by f.opens_at, f.gathering
            """
        );
        var doubts = new Dictionary<string, RecordDoubtKind[]?>();
        foreach (var draft in held.Values.Where(static it => it.Terms.State == GatheringState.Closed))
        {
            var found = await check.Working(draft, null);
            doubts[draft.Info.Id] = found is [] ? null : [.. found.Select(static it => it.Kind).Distinct()];
        }

        var heads = await figures.Get([.. held.Keys]);
        return new BackfillBatch(
            id,
            batch.Node,
            batch.NodeName,
            batch.State,
            new BackfillNote(batch.EnteredName, batch.At),
            batch.Reason,
            [
                .. rows.Select(it =>
                    it.Shown(held.GetValueOrDefault(it.Gathering), heads.GetValueOrDefault(it.Gathering)) with
                    {
                        Doubts = doubts.GetValueOrDefault(it.Gathering),
                    }
                ),
            ],
            batch.Approval.Admits(actor),
            held.Values.Any(it => it.Terms.State == GatheringState.Closed && PlanRules.MaySign(it.Info, actor)),
            batch.State == BackfillState.Waiting
                ? !batch.Approval.Admits(actor)
                : held.Values.Any(it => VoidRules.AuthorizeVoid(actor, it, hasResult: false) is null)
        )
        {
            Amendments = await amendments.GetAll(id),
        };
    }

    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var nodes = OfficerScope.NodesOf(officer);
        if (nodes.Length == 0)
        {
            return [];
        }

        var waiting = await database.Query<BatchRow>(
            $"{Select} where b.state = 'Waiting' and b.node in ({OfficerScope.Near(nodes)}) order by b.at limit {Paging.Max}",
            cancellation
        );
        return waiting.Select(static it => new OpenRequest(
            it.Approval,
            new WorkItem(WorkItemKind.Backfill, it.Id, it.NodeName, it.At, null)
        ));
    }

    internal async Task<BatchRow?> Find(Actor actor, string id) =>
        await database.First<BatchRow>($"{Select} where b.id = {id}") is { } batch
        && (
            Rights.AuthorizeOfficer(actor, batch.Path) is null
            || (batch.EnteredBy == actor.Member && actor.Offices.Length > 0)
        )
            ? batch
            : null;

    /// <summary>The earliest first.</summary>
    internal async Task<IEnumerable<GatheringSummary>> Meetings(string batch)
    {
        var ids = await database.Query<string>($"select gathering from backfill where batch = {batch}");
        return (await gatherings.FindMany([.. ids], default)).Reverse();
    }

    private static Sql Select =>
        $"""
            select b.id, b.node, n.name as node_name, n.path, b.state, b.entered_by, b.entered_name, b.at, b.reason
            from backfill_batch b join node n on n.id = b.node
            """;

    [method: ExplicitConstructor]
    private sealed record MeetingRow(
        string Gathering,
        GatheringType Type,
        string Topic,
        DateTimeOffset OpensAt,
        string? Entry,
        int Photos
    )
    {
        public BackfilledMeeting Shown(GatheringSummary? held, GatheringFigures? heads)
        {
            var typed = Entry is null ? null : JsonSerializer.Deserialize(Entry, BackfillJson.Compact.EnterLate);
            string?[] lines =
            [
                typed?.Place,
                .. (typed?.Agenda ?? []).Select(static it => it.Title),
                .. (typed?.Fields ?? []).Select(static it => it.Text),
                .. typed?.Decisions ?? [],
            ];
            return new BackfilledMeeting(
                Gathering,
                held?.Info.Type ?? Type,
                Topic,
                OpensAt,
                held?.Terms.State,
                heads?.Present ?? typed?.Ledger?.Counted?.Present ?? typed?.Present?.Distinct().Count(),
                Photos,
                typed is null ? null : string.Join('\n', lines.Where(static it => it?.Length > 0))
            )
            {
                ForYear = CountedYear.IfEarlier(
                    held?.Info.ForYear ?? typed?.ForYear,
                    HubCalendar.Usual.DateOf(OpensAt)
                ),
            };
        }
    }
}
