using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>Matters of one kind at one post, with the id, the title and the date of the most urgent one.</summary>
/// <param name="Node">Where the reader holds the post.</param>
/// <param name="Own">How many of them are the reader's to do.</param>
/// <param name="Late">How many of the reader's own should be done by now.</param>
/// <param name="Since">Since when the oldest waits; absent for what only has a date.</param>
/// <param name="Due">Absent where nothing says until when.</param>
/// <param name="Theirs">All of them are somebody else's to do.</param>
/// <param name="Until">When a line that was put off comes back.</param>
public sealed record WorkItemView(
    WorkItemKind Kind,
    string Node,
    int Count,
    int Own,
    int Late,
    string Id,
    string? Title,
    DateTimeOffset? Since,
    DateTimeOffset? Due,
    bool Theirs,
    string? Variant,
    string? To,
    DateTimeOffset? Until,
    [property: JsonIgnore] bool Quiet
)
{
    /// <summary>The most urgent one is about a person, whom <c>/api/desk/names</c> names.</summary>
    public bool? Named => Name is null ? null : true;

    [JsonIgnore]
    public WorkItemName? Name { get; init; }
}

/// <summary>What waits for the caller, the least time left first, and what they have put off.</summary>
public sealed record WorkItemsView(WorkItemView[] Matters, WorkItemView[] PutOff);

/// <summary>Puts a line off for 1 to 7 days; 0 brings it back.</summary>
public sealed record PutOffLine(string? RequestId, WorkItemKind? Kind, string? Node, int Days);

/// <summary>待办: the matters of all features as lines, one for each kind and post.</summary>
public sealed class WorklistService(
    CommandRunner commands,
    HubDatabase database,
    IEnumerable<IWorklistSource> features,
    PartSwitches parts,
    TimeProvider clock
) : IFeature
{
    private const int MaxDays = 7;

    /// <summary>What nobody set a time for stands where it would stand with this much.</summary>
    private static readonly TimeSpan Untimed = TimeSpan.FromDays(7);

    /// <summary>
    /// A deadline as close as this goes before everything that has none, however long that has waited.
    /// </summary>
    private static readonly TimeSpan Near = TimeSpan.FromDays(7);

    public async Task<WorkItemsView> Read(Actor officer, CancellationToken cancellation = default)
    {
        var now = clock.Now();
        var waiting = await Waiting(officer, now, cancellation);
        var off =
            waiting.Length == 0
                ? []
                : (
                    await database.Query<(WorkItemKind Kind, string Matter, DateTimeOffset Until)>(
                        $"select kind, matter, until from desk_put_off where member = {officer.Member} and until > {now}",
                        cancellation
                    )
                ).ToDictionary(static it => (it.Kind, it.Matter), static it => it.Until);
        var begun = await Begun(waiting, cancellation);
        // A deadline may have been moved since the line was put off.
        DateTimeOffset? Until(WorkItem item) =>
            !(item.Due <= now) && off.TryGetValue((item.Kind, KeyOf(item)), out var until) ? until : null;
        WorkItemView[] Lines(bool putOff) =>
            [
                .. waiting
                    .Where(it => Until(it.Matter).HasValue == putOff)
                    .GroupBy(static it => (it.Node, it.Matter.Kind), static it => it.Matter)
                    .Select(same =>
                        NotBefore(
                            begun.GetValueOrDefault(same.Key.Node),
                            LineOf(same.Key.Node, [.. same], now, same.Min(Until))
                        )
                    ),
            ];
        return new WorkItemsView(Lines(putOff: false), Lines(putOff: true));
    }

    /// <summary>Only the matters that wait now are put off: a new one of the same kind shows at once.</summary>
    public Task<Refusal?> PutOff(Actor actor, PutOffLine request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"put off {request.Kind} {request.Node} {request.Days}",
            async now =>
            {
                // Putting a report off would store that there is one, and its deadline, where the reader's data and the commands are kept.
                WorkItem[] line =
                    request.Kind == WorkItemKind.Sealed
                        ? []
                        :
                        [
                            .. (await Waiting(actor, now, default))
                                .Where(it => it.Node == request.Node && it.Matter.Kind == request.Kind)
                                .Select(static it => it.Matter),
                        ];
                var due = line.Min(static it => it.Due);
                if (
                    (
                        request.Days is < 0 or > MaxDays ? WorklistRefusals.PutOffDays
                        : line is [] ? CommonRefusals.NotFound
                        : request.Days > 0 && due <= now ? WorklistRefusals.PutOffLate
                        : null
                    ) is
                    { } refusal
                )
                {
                    return refusal;
                }

                var until = due < now.AddDays(request.Days) ? due.Value : now.AddDays(request.Days);
                var changes = new Changes()
                    .Push(actor.Member, NoticeKinds.Desk, request.Node!)
                    .May($"delete from desk_put_off where member = {actor.Member} and until <= {now}");
                return line.Select(KeyOf)
                    .Distinct()
                    .Aggregate(changes, (all, matter) => all.May(
                            $"""
                            insert into desk_put_off (member, kind, matter, until)
                            values ({actor.Member}, {line[0].Kind}, {matter}, {until})
                            on conflict (member, kind, matter) do update set until = excluded.until
                            """
                        ));
            }
        );

    /// <summary>
    /// The reader's own come first, and among them what is late or soon due, each by its deadline. The first of a line
    /// decides where that stands.
    /// </summary>
    private async Task<(string Node, WorkItem Matter)[]> Waiting(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        [
            .. (
                await Task.WhenAll(
                    features
                        .Where((await parts.Read(cancellation)).Runs)
                        .Select(feature => ByPost(feature, officer, now, cancellation))
                )
            )
                .SelectMany(static it => it)
                .OrderBy(static it => it.Matter.Theirs)
                .ThenByDescending(it => it.Matter.Due < now + Near)
                .ThenBy(static it => it.Matter.Due ?? it.Matter.Since + Untimed ?? DateTimeOffset.MaxValue)
                .ThenBy(static it => it.Matter.Kind)
                .ThenBy(static it => it.Matter.Id, StringComparer.Ordinal),
        ];

    /// <summary>
    /// A matter belongs to the lowest post at which it would also wait for somebody who held no other.
    /// </summary>
    private async Task<IEnumerable<(string Node, WorkItem Matter)>> ByPost(
        IWorklistSource feature,
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var left = await Owned([.. await feature.GetWorkItems(officer, now, cancellation)], officer, cancellation);
        var posts = officer
            .Offices.GroupBy(static it => it.Node)
            .OrderByDescending(static it => it.First().Path.AsSpan().Count('/'))
            .ThenBy(static it => it.Key, StringComparer.Ordinal)
            .ToArray();
        var placed = new List<(string, WorkItem)>();
        foreach (var post in posts.SkipLast(1).TakeWhile(_ => left.Count > 0))
        {
            var here = (await feature.GetWorkItems(officer with { Offices = [.. post] }, now, cancellation))
                .Select(static it => (it.Kind, it.Id))
                .ToHashSet();
            placed.AddRange(left.Where(it => here.Contains((it.Kind, it.Id))).Select(it => (post.Key, it)));
            left.RemoveAll(it => here.Contains((it.Kind, it.Id)));
        }

        return placed.Concat(left.Select(it => (posts.LastOrDefault()?.Key ?? officer.Node, it)));
    }

    private async Task<List<WorkItem>> Owned(List<WorkItem> items, Actor officer, CancellationToken cancellation)
    {
        string[] places = [.. items.Select(static it => it.At).OfType<string>().Distinct()];
        var own = places is []
            ? []
            : await database.Query<string>(
                $"select id from node where id in {places} and id in ({OfficerScope.Answered([.. officer.Offices.Select(static it => it.Node)])})",
                cancellation
            );
        return items.ConvertAll(it => it.At is null || own.Contains(it.At) ? it : it with { Theirs = true });
    }

    /// <summary>When the hub came to know each of the organisations at which something waits.</summary>
    private async Task<Dictionary<string, DateTimeOffset>> Begun(
        (string Node, WorkItem Matter)[] waiting,
        CancellationToken cancellation
    )
    {
        string[] nodes =
        [
            .. waiting.Where(static it => it.Matter.Since is not null).Select(static it => it.Node).Distinct(),
        ];
        return nodes is []
            ? []
            : (
                await database.Query<(string, DateTimeOffset)>(
                    $"select id, created_at from node where id in {nodes}",
                    cancellation
                )
            ).ToDictionary();
    }

    // A feature may date a matter by the calendar, such as the first of the month. Nothing has waited here since before that.
    private static WorkItemView NotBefore(DateTimeOffset begun, WorkItemView line) =>
        line.Since < begun ? line with { Since = begun } : line;

    // Some features give all matters of a node the node's id.
    private static string KeyOf(WorkItem item) => $"{item.Id} {(item.Since ?? item.Due)?.Ms()}";

    private static WorkItemView LineOf(string node, WorkItem[] same, DateTimeOffset now, DateTimeOffset? until) =>
        new(
            same[0].Kind,
            node,
            same.Length,
            same.Count(static it => !it.Theirs),
            same.Count(it => !it.Theirs && it.Due < now),
            same[0].Id,
            same[0].Title,
            same[0].Name is null ? same.Min(static it => it.Since) : same[0].Since,
            // What is late shows its deadline, even where something without one has waited longer.
            same.FirstOrDefault(it => !it.Theirs && it.Due < now)?.Due
                ?? same[0].Due,
            same[0].Theirs,
            same[0].Variant,
            same[0].To,
            until,
            same.All(static it => it.Quiet || it.Theirs)
        )
        {
            Name = same[0].Name,
        };
}
