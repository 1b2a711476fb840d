using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum HandbookJobState
{
    Running,
    Done,

    /// <summary>It met a fault, or its process ended. It can be started again.</summary>
    Failed,

    /// <summary>The zips would pass 20 GB, or the disk has no room for them.</summary>
    TooLarge,
}

/// <summary>Asks for the handbooks of all branches below an organisation.</summary>
internal sealed record PackHandbooks(string? RequestId, DateOnly? From = null, DateOnly? To = null);

/// <summary>A zip of handbooks that is being made, or is ready.</summary>
/// <param name="Done">How many of the <paramref name="Total"/> branches it holds so far.</param>
[method: ExplicitConstructor]
internal sealed record HandbookJob(
    string Id,
    DateOnly From,
    DateOnly To,
    HandbookJobState State,
    int Total,
    int Done,
    DateTimeOffset StartedAt,
    [property: JsonIgnore] DateTimeOffset AliveAt,
    [property: JsonIgnore] string? Media
)
{
    /// <summary>Only where a finished job has several zips.</summary>
    public IReadOnlyList<HandbookPart>? Parts { get; init; }
}

/// <summary>One of a job's zips.</summary>
/// <param name="Part">Its number, from 1.</param>
/// <param name="Books">How many handbooks it holds.</param>
[method: ExplicitConstructor]
internal sealed record HandbookPart(int Part, int Books, long Bytes, [property: JsonIgnore] string Media);

/// <summary>
/// Keeps the state of the zips in the database, so that any process can tell the progress and serve the file. A zip is for the
/// person who asked, for a day, and only while they hold the same posts.
/// </summary>
internal sealed class HandbookJobs(
    CommandRunner commands,
    HubDatabase database,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public const int MaxBranches = 1_000;

    private DateTimeOffset Oldest => clock.Now() - CleanUp.Age;

    public async Task<HandbookJob?> Find(Actor actor, string node)
    {
        var job = await database.First<HandbookJob>(
            $"""
            select id, first_day as "from", last_day as "to", state, total, done, started_at, alive_at, media
            from handbook_job where {Own(actor, node)} and posts = {PostsOf(actor)} and started_at > {Oldest}
            """
        );
        if (job is not { State: HandbookJobState.Done, Media: null })
        {
            return job;
        }

        var parts = await database.Query<HandbookPart>(
            $"""
            select p.part, p.books, coalesce(m.bytes, 0) as bytes, p.media from handbook_part p
                left join media m on m.id = p.media
            where p.job = {job.Id} order by p.part
            """
        );
        return job with { Parts = parts };
    }

    /// <summary>Does nothing where the job has been cancelled or replaced.</summary>
    public Task AddPart(string id, int part, int books, string media) =>
        database.Execute(
            $"insert into handbook_part (job, part, books, media) select id, {part}, {books}, {media} from handbook_job where id = {id}"
        );

    /// <summary>Removes the zips of an attempt that did not finish.</summary>
    public Task DropParts(string id) => commands.Run(DropPartsOf($"id = {id} and state <> {HandbookJobState.Done}"));

    /// <summary>Takes the place of the person's earlier one, and answers its id.</summary>
    public Task<CommandOutcome> Start(Actor actor, NodeRow node, string? request, HandbookSpan span, int branches) =>
        commands.RunFor(actor.Member, request, $"pack {node.Id} {span.From:O} {span.To:O}", now =>
        {
            var id = Ids.New("j-");
            return Task.FromResult(
                branches is 0 or > MaxBranches
                    ? HandbookRefusals.Branches
                    : Drop($"({Own(actor, node.Id)}) or started_at <= {Oldest}")
                        .Must(
                            $"""
                            insert into handbook_job (id, node, requester, posts, first_day, last_day, state, total, done,
                                started_at, alive_at)
                            values ({id}, {node.Id}, {actor.Member}, {PostsOf(actor)}, {span.From}, {span.To},
                                {HandbookJobState.Running}, {branches}, 0, {now}, {now})
                            """
                        )
                        .Audit(HandbookActions.Pack, node.Id, $"{span.From:O} {span.To:O}")
                        .Answer(id)
            );
        });

    public Task<Refusal?> Cancel(Actor actor, string node) => commands.Run(Drop(Own(actor, node)), actor.Member);

    /// <summary>Who asked for the zip, and where. Nulls unless it is still to be made.</summary>
    public Task<(string? Requester, string? Node)> Unfinished(string id) =>
        database.First<(string?, string?)>(
            $"select requester, node from handbook_job where id = {id} and state = {HandbookJobState.Running}"
        );

    /// <summary>False where the job has been cancelled or replaced.</summary>
    public async Task<bool> Report(string id, HandbookJobState state, int done, string? media = null) =>
        await database.Execute(
            $"""
            update handbook_job set state = {state}, done = {done}, media = {media}, alive_at = {clock.Now()}
            where id = {id} and state = {HandbookJobState.Running}
            """
        ) > 0;

    /// <summary>The names of those that have left the subtree since the span began.</summary>
    public Task<IReadOnlyList<string>> MovedAway(NodeRow top, HandbookSpan span) =>
        database.Query<string>(
            $"""
            select n.name from node n where n.kind <> 'Group' and (n.path < {top.Path}
                or n.path >= {Paths.End(top.Path)})
                and n.id in (select h.node from node_history h join node p on p.id = h.parent
                    where h.until > {span.Begins(calendar)} and p.path >= {top.Path} and p.path < {Paths.End(top.Path)})
            order by n.path limit {Paging.Max}
            """
        );

    /// <summary>
    /// The branches of a subtree that ran in the span, in the order of the tree, with the names of the levels above each. It
    /// stops at one more than a zip takes.
    /// </summary>
    public async Task<List<(string Id, string[] Names)>> BranchesBelow(NodeRow top, HandbookSpan span)
    {
        var branches = await database.Query<(string Id, string Name, string Path)>(
            $"""
            select n.id, n.name, n.path from node n where n.path >= {top.Path} and n.path < {Paths.End(top.Path)}
                and {DutyList.Ran(span.Begins(calendar), span.Ends(calendar))} order by n.path limit {MaxBranches + 1}
            """
        );
        string[] above = [.. branches.SelectMany(it => Between(it.Path)).Distinct()];
        var names = (
            await database.Query<(string, string)>($"select id, name from node where id in {above}")
        ).ToDictionary();
        return [.. branches.Select(it => (it.Id, (string[])[.. Between(it.Path).Select(id => names[id]), it.Name]))];

        IEnumerable<string> Between(string path) =>
            path[top.Path.Length..].Split('/', StringSplitOptions.RemoveEmptyEntries).SkipLast(1);
    }

    private static Sql Own(Actor actor, string node) => $"requester = {actor.Member} and node = {node}";

    private static string PostsOf(Actor actor) =>
        string.Join(
            ' ',
            actor.TrustedOffices.Select(static it => $"{it.Node}/{it.Role}").Order(StringComparer.Ordinal)
        );

    private static Sql FilesOf(Sql jobs) => $"id in (select media from handbook_job where {jobs})";

    private static Changes DropPartsOf(Sql jobs)
    {
        Sql parts = $"job in (select id from handbook_job where {jobs})";
        Sql files = $"id in (select media from handbook_part where {parts})";
        return new Changes().May(MediaStore.Remove(files)).May($"delete from handbook_part where {parts}");
    }

    private static Changes Drop(Sql jobs) =>
        DropPartsOf(jobs).May(MediaStore.Remove(FilesOf(jobs))).May($"delete from handbook_job where {jobs}");
}
